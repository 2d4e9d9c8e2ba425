package lab

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"redislocklab/simulations"
	"redislocklab/simulations/commands"
	"redislocklab/simulations/internal/shopcheck"
	"redislocklab/simulations/translate"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/workshop"
)

// exercise judges the reader's code: args are the number of the exercise, and a race or a schedule if only
// that is to run.
func (l *Lab) exercise(args []string) error {
	e, err := workshop.Find(args[0])
	if err != nil {
		return err
	}
	var request workshop.Request
	if run := args[1]; commands.IsSchedule(run) {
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
	if !judged.Done() && judged.Last().Verdict != verdict.Stopped {
		return exitStatus(1)
	}
	return nil
}

// checkRequest returns an error if the request names a race or a situation that the exercise does not have.
func checkRequest(e workshop.Exercise, request workshop.Request) (err error) {
	if exercise, found := shopcheck.ExerciseIn(e.Folder); found {
		_, _, err = exercise.Select(request.Race, request.Schedule)
	} else if request.Race != "" {
		_, err = simulations.FindScenario(request.Race, simulations.Scenarios())
	}
	return err
}

// watch judges an exercise now and after every change of its files, until Ctrl-C: args are its number.
func (l *Lab) watch(args []string) error {
	ctx, stop := interruptible()
	defer stop()
	return l.watchUntil(ctx, args[0])
}

func (l *Lab) watchUntil(ctx context.Context, number string) error {
	e, err := workshop.Find(number)
	if err != nil {
		return err
	}
	var judgedFiles userlock.Files
	lastError := ""
	for ; ctx.Err() == nil; time.Sleep(300 * time.Millisecond) {
		files, err := e.ReaderFiles(l.Root)
		if err != nil {
			if lastError != err.Error() { // print it once, not with every look at the files
				lastError = err.Error()
				fmt.Fprintln(l.Out, lastError)
			}
			continue
		}
		if lastError = ""; maps.EqualFunc(files, judgedFiles, slices.Equal) {
			continue
		}
		judgedFiles = files
		judged, err := e.Run(l.showingBuilds(ctx), l.Root, workshop.Request{})
		if ctx.Err() != nil {
			break
		} else if err != nil {
			return err
		}
		if isTerminal(l.Out) {
			fmt.Fprint(l.Out, "\x1b[2J\x1b[H") // clear it
		}
		fmt.Fprint(l.Out, l.exerciseResult(e, workshop.Request{}, judged, l.colours))
		fmt.Fprintf(l.Out, "\n%s  %s\n", time.Now().Format(time.TimeOnly), translate.Text("waiting for a change (Ctrl-C ends this)"))
	}
	return nil
}
