package lab

import (
	"fmt"

	"redislocklab/simulations/commands"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/workshop"
)

// exercise judges the reader's code: args are the number of the exercise, a race or a schedule if only
// that is to run, and SHOW.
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
	if args.show != "" && args.show != showAll {
		return i18n.Errorf("there is no SHOW=%.20s; SHOW=all shows the task and the whole result", args.show)
	}
	judged, err := l.runExercise(e, request)
	if err != nil {
		return err
	}
	view := l.viewOf(e, request, judged, l.wayOnFrom(e))
	if args.show == showAll {
		view.withTask, view.lines = true, allLines
	}
	l.printResult(view)
	if fails(judged) {
		return exitStatus(1)
	}
	return nil
}

// showAll is the value of SHOW that prints the task, and a result of any length.
const showAll = "all"

// wayOn has the commands with which the result of an exercise ends.
type wayOn struct {
	closing string // the last sentence below an unsolved exercise, in Markdown; "": a command repeats the failed check
	next    string // follows a solved exercise; "": the caller goes on by itself
}

func usualWayOn(e workshop.Exercise) wayOn { return wayOn{next: e.Next} }

// runExercise judges the reader's code. Ctrl-C ends it with the error interrupted.
func (l *Lab) runExercise(e workshop.Exercise, request workshop.Request) (userlock.Judged, error) {
	ctx, stop := interruptible()
	defer stop()
	judged, err := e.Run(l.showingBuilds(ctx), l.Root, request)
	if ctx.Err() != nil {
		return judged, interrupted
	}
	return judged, err
}

// exerciseTask returns the title and the task of an exercise in Markdown.
func (l *Lab) exerciseTask(e workshop.Exercise) (string, error) {
	task, err := e.Task(l.Root)
	return exerciseHeading(e) + task, err
}

func exerciseHeading(e workshop.Exercise) string {
	return "# " + i18n.Sprintf("Exercise %d: %s", e.Number, i18n.Lookup(e.Title)) + "\n\n"
}

// fails reports whether the result of an exercise is a failure. An exploration that has reached its limits is none.
func fails(j userlock.Judged) bool { return !j.Done() && j.Last().Verdict != verdict.Stopped }

func exerciseCommand(e workshop.Exercise) string {
	return commands.Make("exercise", fmt.Sprint(e.Number))
}

// editedFile returns the path of the file that the reader edits.
func (l *Lab) editedFile(e workshop.Exercise) string { return l.path(e.Folder + "/" + e.File()) }
