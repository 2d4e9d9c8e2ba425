package lab

import (
	"context"
	"fmt"
	"time"

	"redislocklab/simulations/internal/course/workshop"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/markdown"
)

const (
	pollingExercise = 5 // its Lock may poll
	slowExploration = 5 * time.Second
)

// runWithProgress judges an exercise. A terminal shows the check that is running, and other output shows only a slow build.
func (l *Lab) runWithProgress(ctx context.Context, e workshop.Exercise, request workshop.Request) (findings.Judged, error) {
	if l.Progress != nil {
		request.Progress = l.checkReporter(e)
		defer l.showProgress("")
	}
	return e.Run(l.showingBuilds(ctx), l.Root, request)
}

// checkReporter returns a function that shows a check in the progress line. If polling may be why an exploration is slow,
// it says so once.
func (l *Lab) checkReporter(e workshop.Exercise) func(findings.Finding) {
	step, began, explained := "", time.Now(), false
	return func(f findings.Finding) {
		if f.Step != step {
			step, began = f.Step, time.Now()
		}
		if e.Number == pollingExercise && f.Bounds != nil && time.Since(began) >= slowExploration && !explained {
			explained = true
			text := i18n.Text("Frequent polling makes this check slow, because every attempt adds more interleavings. " +
				"If your Lock polls, a pause of 400ms, as in the starter, keeps it fast.")
			fmt.Fprint(l.Progress, clearLine+markdown.Render(text, false)+"\n")
		}
		l.showBusy(progressOf(userlock.Lock{}, f))
	}
}
