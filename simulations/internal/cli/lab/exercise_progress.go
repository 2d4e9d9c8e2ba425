package lab

import (
	"context"

	"redislocklab/simulations/internal/course/workshop"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/userlock"
)

// runWithProgress judges an exercise. A terminal shows the check that is running, and other output shows only a slow build.
func (l *Lab) runWithProgress(ctx context.Context, e workshop.Exercise, request workshop.Request) (findings.Judged, error) {
	if l.Progress != nil {
		request.Progress = func(f findings.Finding) { l.showBusy(progressOf(userlock.Lock{}, f)) }
		defer l.showProgress("")
	}
	return e.Run(l.showingBuilds(ctx), l.Root, request)
}
