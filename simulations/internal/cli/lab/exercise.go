package lab

import (
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"redislocklab/simulations/internal/course/workshop"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/powershell"
	"redislocklab/simulations/internal/support/sourcecode"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/internal/ui/markdown"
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
func (l *Lab) runExercise(e workshop.Exercise, request workshop.Request) (findings.Judged, error) {
	ctx, stop := interruptible()
	defer stop()
	judged, err := l.runWithProgress(ctx, e, request)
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
func fails(j findings.Judged) bool { return !j.Done() && j.Last().Verdict != verdict.Stopped }

func exerciseCommand(e workshop.Exercise) string {
	return commands.Make("exercise", fmt.Sprint(e.Number))
}

// editedFile returns the path of the file that the reader edits.
func (l *Lab) editedFile(e workshop.Exercise) string { return l.path(e.Folder + "/" + e.File()) }

// CheckSolution is the test in the folder of each exercise. It prints what make exercise1 prints, and fails t unless the
// exercise is solved. If the reader has not changed the starter, it skips t.
func CheckSolution(t *testing.T) {
	t.Helper()
	i18n.Use(os.Getenv("LAB_LANG"))
	if powershell.InUse {
		commands.CallWith("./lab.exe") // the manual's replacement for make
	}
	l := &Lab{T: t, Out: os.Stdout} // go test shows the log of a skipped test only with -v
	e, err := l.exerciseHere()
	if err != nil {
		t.Fatal(err)
	}
	files, err := e.ReaderFiles(l.Root)
	if err != nil {
		t.Fatal(err)
	}
	if e.Untouched(l.Root, files) {
		fmt.Fprintln(l.Out, i18n.Sprintf("You haven't started exercise %d yet. Edit %s at the TODO on line %d, then test again.",
			e.Number, l.editedFile(e), files.Todo()))
		t.SkipNow()
	}
	judged, err := e.Run(t.Context(), l.Root, workshop.Request{Files: files})
	if err != nil {
		t.Fatal(err)
	}
	fmt.Fprint(l.Out, l.exerciseResult(e, workshop.Request{}, judged, l.wayOnFrom(e), markdown.ForFile(os.Stdout)))
	fmt.Fprint(l.Out, "\n", markdown.Render(i18n.Sprintf("Type these commands in the folder `%s`.", l.Root), false))
	if fails(judged) {
		t.Fail()
	}
}

// exerciseHere sets Dir and Root, and returns the exercise in the working folder.
func (l *Lab) exerciseHere() (e workshop.Exercise, err error) {
	l.Dir, err = os.Getwd()
	if err != nil {
		return e, err
	}
	l.Root, err = sourcecode.Find(l.Dir)
	if err != nil {
		return e, err
	}
	all := workshop.All()
	i := slices.IndexFunc(all, func(e workshop.Exercise) bool { return filepath.Join(l.Root, e.Folder) == l.Dir })
	if i < 0 {
		return e, fmt.Errorf("%s is not the folder of an exercise", l.Dir)
	}
	return all[i], nil
}

// watch judges an exercise now and after every change of its files, until Ctrl-C: args are its number.
func (l *Lab) watch(args arguments) error {
	ctx, stop := interruptible()
	defer stop()
	return l.watchUntil(ctx, args.number)
}

func (l *Lab) watchUntil(ctx context.Context, number string) error {
	e, err := workshop.Find(number)
	if err != nil {
		return err
	}
	var judgedFiles findings.Files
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
		lastError = ""
		if maps.EqualFunc(files, judgedFiles, slices.Equal) {
			continue
		}
		judgedFiles = files
		judged, err := l.runWithProgress(ctx, e, workshop.Request{})
		if ctx.Err() != nil {
			break
		} else if err != nil {
			return err
		}
		if acceptsEscapeCodes(l.Out) {
			fmt.Fprint(l.Out, "\x1b[2J\x1b[H") // clear it
		}
		view := l.viewOf(e, workshop.Request{}, judged, l.wayOnFrom(e))
		view.lines-- // for the next line
		fmt.Fprint(l.Out, l.taskAbove(view, l.colours), l.resultText(view, l.colours))
		fmt.Fprintf(l.Out, "%s  %s\n", time.Now().Format(time.TimeOnly), i18n.Text("waiting for a change (press Ctrl-C to stop)"))
	}
	return nil
}
