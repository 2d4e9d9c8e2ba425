package lab

import (
	"fmt"

	"redislocklab/simulations/commands"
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
	if err := e.Check(request); err != nil {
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

func exerciseCommand(e workshop.Exercise) string {
	return commands.Make("exercise", fmt.Sprint(e.Number))
}

// editedFile returns the path of the file that the reader edits.
func (l *Lab) editedFile(e workshop.Exercise) string { return l.path(e.Folder + "/" + e.File()) }
