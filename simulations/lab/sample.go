package lab

import (
	"fmt"
	"time"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/explorer"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/markdown"
	"redislocklab/simulations/verdict"
)

// sample tries random schedules for some time, "60s", until one breaks the lock.
func (l *Lab) sample(subject locks.Subject, bounds explorer.Bounds, duration string) error {
	limit, err := time.ParseDuration(duration)
	if err != nil || limit <= 0 {
		return i18n.Errorf("SAMPLE=%s: it must be a time, like 60s or 10m", duration)
	}
	fmt.Fprint(l.Out, markdown.Wrap(i18n.Sprintf("%s: random schedules for %s, out of %s.", subject.Name, limit, bounds)), "\n")
	ctx, stop := interruptible()
	defer stop()
	start := time.Now()
	sample := explorer.Sample(l.T, subject, bounds, func(runs int) bool {
		l.showProgress(i18n.Sprintf("%s runs", drawing.Thousands(runs)))
		return time.Since(start) < limit && ctx.Err() == nil
	})
	l.showProgress("")
	if sample.Verdict != verdict.Stopped {
		return l.printExploration(sample.Report, subject, bounds)
	}
	fmt.Fprint(l.Out, markdown.Wrap(i18n.Sprintf("No promise broke in %s runs. This is no proof. The table shows how likely it "+
		"was, at least, to find a mistake of each depth (simulations/docs/races.md):", drawing.Thousands(sample.Runs))), "\n", drawing.Pad(9, i18n.Text("depth")))
	for depth := 1; depth <= explorer.MaxDepth; depth++ {
		fmt.Fprintf(l.Out, "%9d", depth)
	}
	for faults := range bounds.Faults + 1 {
		fmt.Fprint(l.Out, "\n", drawing.Pad(9, i18n.Sprintf("faults: %d", faults)))
		for depth := 1; depth <= explorer.MaxDepth; depth++ {
			fmt.Fprintf(l.Out, "%7.1f %%", 100*sample.DetectionProbability(depth, faults))
		}
	}
	fmt.Fprintln(l.Out)
	return nil
}
