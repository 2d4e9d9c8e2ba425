package lab

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/workshop"
)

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
		lastError = ""
		if maps.EqualFunc(files, judgedFiles, slices.Equal) {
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
		fmt.Fprint(l.Out, l.exerciseResult(e, workshop.Request{}, judged, usualWayOn(e), l.colours))
		fmt.Fprint(l.Out, "\n"+l.colours.Verdicts(exerciseVerdict(e, judged))+"\n")
		fmt.Fprintf(l.Out, "%s  %s\n", time.Now().Format(time.TimeOnly), i18n.Text("waiting for a change (Ctrl-C ends this)"))
	}
	return nil
}

// exerciseVerdict repeats the verdict in one line, because the beginning of a long result scrolls off the screen.
func exerciseVerdict(e workshop.Exercise, j userlock.Judged) string {
	line := i18n.Sprintf("Exercise %d", e.Number)
	if done := stepsDone(e, j); done < len(e.Steps) && j.Compiler == "" {
		line = i18n.Sprintf("Exercise %d, step %d of %d", e.Number, done+1, len(e.Steps))
	}
	result := failedStep(e, j)
	switch last := j.Last(); {
	case j.Done():
		result = i18n.Text("done")
	case j.Ran() && last.Verdict == verdict.Broken:
		result = verdict.Broken.Word() + "  " + result
	case j.Ran() && last.Step != "":
		result = i18n.Text("not judged") + "  " + result
	}
	return line + "  " + result
}
