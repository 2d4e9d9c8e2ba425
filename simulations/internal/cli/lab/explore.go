package lab

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/internal/ui/markdown"
	"redislocklab/simulations/locks"
)

// explore tries every interleaving within bounds, or random ones for some time.
func (l *Lab) explore(args arguments) error {
	subject, bounds, err := parseExploration(args)
	if err != nil {
		return err
	}
	if args.sample != "" {
		return l.sample(subject, bounds, args.sample)
	}
	fmt.Fprint(l.Out, explorationHeading(subject, bounds)+warnOfDuration(subject, bounds))
	result := explorer.ExploreWhile(l.T, subject, bounds, l.untilInterrupted(time.Now()))
	l.showProgress("")
	return l.printExploration(result, subject, bounds)
}

func explorationHeading(subject locks.Subject, bounds explorer.Bounds) string {
	return i18n.Sprintf("%s: %s.", subject.Name, bounds) + "\n\n"
}

// printExploration prints a result. The error has the exit status.
func (l *Lab) printExploration(result verdict.Report, subject locks.Subject, bounds explorer.Bounds) error {
	text := runBlock(describeExploration(result, subject, bounds))
	if result.Verdict == verdict.Broken {
		text += breaksWithError()
	}
	if err := l.print(text); err != nil {
		return err
	}
	switch result.Verdict {
	case verdict.Broken:
		return exitStatus(1)
	case verdict.Stopped:
		return interrupted
	}
	return nil
}

const (
	takesMinutes = "This lock sends %d commands at once, so two processes have billions of interleavings, which take minutes to explore. " +
		"Without an expiry, it takes seconds:"
	doesNotEnd = "This lock sends %d commands at once, so there are too many interleavings to try them all. Press Ctrl-C to stop. " +
		"This smaller exploration takes seconds:"
)

// warnOfDuration says that an exploration takes long or does not end, and names one that is short.
func warnOfDuration(subject locks.Subject, bounds explorer.Bounds) string {
	if subject.Nodes < 2 || bounds.Actors < 2 {
		return ""
	}
	name := subject.Name
	short := commands.Make("explore", name, "", "0")
	switch {
	case subject.Counts && bounds.Actors == 2 && bounds.Faults == 0 && bounds.Expiries < 1:
		return ""
	case subject.Counts && bounds.Actors == 2 && bounds.Faults == 0 && bounds.Expiries == 1:
		return markdown.Wrap(i18n.Sprintf(takesMinutes, subject.Nodes)) + short + "\n\n"
	case !subject.Counts:
		short = commands.Make("explore", name, "1", "0")
	}
	return markdown.Wrap(i18n.Sprintf(doesNotEnd, subject.Nodes)) + short + "\n" +
		i18n.Text("To try random schedules for a minute:") + "\n" + commands.Make("explore", name, "", "", "", "60s") + "\n\n"
}

// describeExploration returns the run that breaks the lock, or what was tried.
func describeExploration(r verdict.Report, subject locks.Subject, bounds explorer.Bounds) string {
	schedules, states := drawing.Thousands(r.Schedules), drawing.Thousands(r.States)
	switch {
	case r.Verdict == verdict.NotJudged, r.Verdict == verdict.Broken && r.Schedule == "":
		return r.String()
	case r.Verdict == verdict.Broken:
		return fmt.Sprintf("%s\n%s%s\n%s\n", r, verdictColumn(r.Verdict), i18n.Sprintf("%s, by %s", r.Violation.Invariant, lastEvent(r.Trace)),
			commands.Fold(markdown.Width-4, i18n.Text("Again:  "), replayCommand(subject, bounds, r.Schedule, "")))
	case r.Verdict == verdict.Stopped:
		return i18n.Sprintf("stopped after %s schedules through %s states; no promise broke.", schedules, states) + "\n"
	}
	text := verdictColumn(r.Verdict) + checkedPromises(subject) + "\n        " +
		i18n.Sprintf("%s schedules through %s states; none breaks a promise.", schedules, states) + "\n"
	if oracle.ExcuseOf(subject) != oracle.NoExcuse {
		text += "\n" + noOrphanMeans() + "\n"
	}
	if others := otherPromises(subject); others != "" {
		text += "\n" + drawing.Fill(markdown.Width-4, i18n.Sprintf("not promised by this lock: %s", others))
	}
	if bounds.Faults == 0 {
		untried := strings.Join(faults.AtSteps.Nouns(), i18n.TextIn("enumeration", ", "))
		text += "\n" + drawing.Fill(markdown.Width-2, i18n.Sprintf("not tried: %s (FAULTS=1)", untried))
	}
	return text + "\n" + drawing.Fill(markdown.Width-2, i18n.Text(limits))
}

// checkedPromises lists what an exploration checks by default: the promises of the lock.
func checkedPromises(subject locks.Subject) string { return list(oracle.Promises(subject)) }

// noOrphanMeans says what was checked for a lock that cannot wait.
func noOrphanMeans() string {
	return i18n.Sprintf("%s means: %s", oracle.NoOrphan, oracle.NoOrphan.MeaningIn(nil))
}

const limits = "This result is valid only within these bounds, and no Redis failover was tried. " +
	"simulations/docs/races.md explains steps, expiries and faults, and how long leases, waits and work take."

// interrupted is the exit status after Ctrl-C.
const interrupted exitStatus = 130

// interruptible returns a context that ends at Ctrl-C, SIGTERM or SIGHUP, and with it a process that judges a lock.
func interruptible() (context.Context, context.CancelFunc) {
	signals := []os.Signal{os.Interrupt, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) { // under nohup, closing the terminal must not end the command
		signals = append(signals, syscall.SIGHUP)
	}
	return signal.NotifyContext(context.Background(), signals...)
}

// untilInterrupted returns a function that shows the progress of an exploration in a terminal, and returns
// false after Ctrl-C. A second Ctrl-C kills the program, in case a call to the lock does not return.
func (l *Lab) untilInterrupted(start time.Time) func(verdict.Report) bool {
	ctx, stop := interruptible()
	context.AfterFunc(ctx, stop)
	return func(soFar verdict.Report) bool {
		if l.Progress != nil && time.Since(start) > time.Second {
			rate := float64(soFar.States) / time.Since(start).Seconds()
			l.showProgress(i18n.Sprintf("%s schedules, %s states, %s states/s",
				drawing.Thousands(soFar.Schedules), drawing.Thousands(soFar.States), drawing.Thousands(int(rate))))
		}
		return ctx.Err() == nil
	}
}

// sample tries random schedules for some time, "60s", until one breaks the lock.
func (l *Lab) sample(subject locks.Subject, bounds explorer.Bounds, duration string) error {
	limit, err := time.ParseDuration(duration)
	if err != nil || limit <= 0 {
		return i18n.Errorf("SAMPLE=%s: the value must be a duration, such as 60s or 10m", duration)
	}
	fmt.Fprint(l.Out, markdown.Wrap(i18n.Sprintf("%s: random schedules for %s, with %s.", subject.Name, limit, bounds)), "\n")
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
	fmt.Fprint(l.Out, markdown.Wrap(i18n.Sprintf("No promise was broken in %s runs, but that is not a proof. "+
		"The table shows the minimum probability of finding a bug of each depth (see simulations/docs/races.md):", drawing.Thousands(sample.Runs))), "\n", drawing.Pad(9, i18n.Text("depth")))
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

// maxStates limits an exploration of growth. The cell of a larger one stays empty.
const maxStates = 100_000

// growth prints, as a Markdown table, the number of schedules and states by processes and faults, with one expiry.
func (l *Lab) growth(arguments) error {
	fmt.Fprintln(l.Out, "| stage | processes | no fault | one fault | two faults |\n|---|---|---|---|---|")
	for _, subject := range simulations.Stages()[2:] {
		for actors := 2; actors <= 4; actors++ {
			fmt.Fprintf(l.Out, "| %s | %d |", commands.Stage(subject.Name), actors)
			tooMany := false
			for faults := range 3 {
				cell := "too many"
				if !tooMany {
					bounds := explorer.Bounds{Actors: actors, Faults: faults}
					report := explorer.ExploreWhile(l.T, subject, bounds, func(soFar verdict.Report) bool { return soFar.States < maxStates })
					tooMany = report.Verdict != verdict.Holds
					if !tooMany {
						cell = fmt.Sprintf("%s / %s", drawing.Thousands(report.Schedules), drawing.Thousands(report.States))
					}
				}
				fmt.Fprintf(l.Out, " %s |", cell)
			}
			fmt.Fprintln(l.Out)
		}
	}
	return nil
}
