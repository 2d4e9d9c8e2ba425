package lab

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/userlock"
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
		view := l.viewOf(e, workshop.Request{}, judged, l.wayOnFrom(e))
		view.lines-- // for the next line
		fmt.Fprint(l.Out, l.taskAbove(view, l.colours), l.resultText(view, l.colours))
		fmt.Fprintf(l.Out, "%s  %s\n", time.Now().Format(time.TimeOnly), i18n.Text("waiting for a change (Ctrl-C ends this)"))
	}
	return nil
}
