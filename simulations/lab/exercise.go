package lab

import (
	"fmt"

	"redislocklab/simulations"
	"redislocklab/simulations/commands"
	"redislocklab/simulations/internal/shopcheck"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/workshop"
)

// exercise judges the reader's code: args are the number of the exercise, and a race or a schedule if only
// that is to run.
func (l *Lab) exercise(args arguments) error {
	e, err := workshop.Find(args.number)
	if err != nil {
		return err
	}
	var request workshop.Request
	if run := args.run; commands.IsSchedule(run) {
		request.Schedule = run
	} else {
		request.Race = run
	}
	if err := checkRequest(e, request); err != nil {
		return err
	}
	ctx, stop := interruptible()
	defer stop()
	judged, err := e.Run(l.showingBuilds(ctx), l.Root, request)
	if ctx.Err() != nil {
		return interrupted
	} else if err != nil {
		return err
	}
	fmt.Fprint(l.Out, l.exerciseResult(e, request, judged, l.colours))
	if fails(judged) {
		return exitStatus(1)
	}
	return nil
}

// fails reports whether the result of an exercise is a failure. An exploration that has reached its limits is none.
func fails(j userlock.Judged) bool { return !j.Done() && j.Last().Verdict != verdict.Stopped }

// checkRequest returns an error if the request names a race or a situation that the exercise does not have.
func checkRequest(e workshop.Exercise, request workshop.Request) (err error) {
	if exercise, found := shopcheck.ExerciseIn(e.Folder); found {
		_, _, err = exercise.Select(request.Race, request.Schedule)
	} else if request.Race != "" {
		_, err = simulations.FindScenario(request.Race, simulations.Scenarios())
	}
	return err
}
