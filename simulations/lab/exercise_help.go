package lab

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"redislocklab/simulations"
	"redislocklab/simulations/commands"
	"redislocklab/simulations/drawing"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/markdown"
	"redislocklab/simulations/translate"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/workshop"
)

// hint prints one hint: args are the number of the exercise, and of the hint; "" is the first.
func (l *Lab) hint(args arguments) error {
	e, err := workshop.Find(args.number)
	if err != nil {
		return err
	}
	hints, err := e.Hints(l.Root)
	if err != nil {
		return err
	}
	n, err := parseNumber("N", args.hint, 1, 1, len(hints))
	if err != nil {
		return err
	}
	text := "## " + markdown.FoldCode(hints[n-1]) + "\n"
	if n < len(hints) {
		text += fmt.Sprintf("\nNext: %s\n", commands.Make("hint", fmt.Sprint(e.Number), fmt.Sprint(n+1)))
	}
	return l.print(text)
}

// progress judges every exercise, and prints a line for each.
func (l *Lab) progress(arguments) error {
	ctx, stop := interruptible()
	defer stop()
	next, nextOptional := "", ""
	fmt.Fprintln(l.Out, strings.Repeat(" ", 11)+drawing.Pad(49, translate.Text("exercise"))+translate.Text("first failure"))
	type result struct {
		userlock.Judged
		error
	}
	showBusy := func() { l.showBusy(i18n.Text("building and testing your locks")) }
	showBusy()
	together := l.buildExercises(ctx, func(e workshop.Exercise) []userlock.Files {
		files, _ := e.ReaderFiles(l.Root) // Run returns the error
		return []userlock.Files{files}
	})
	defer together.Remove()
	showBusy() // a slow build has replaced it
	for e, judged := range forEachExercise(func(e workshop.Exercise) result {
		judged, err := e.Run(ctx, l.Root, workshop.Request{Together: together})
		return result{judged, err}
	}) {
		if ctx.Err() != nil {
			return interrupted
		} else if judged.error != nil {
			return judged.error
		}
		switch e.Number {
		case len(simulations.Stages()) + 1:
			fmt.Fprint(l.Out, "\nOptional: find and fix mistakes in published locks\n\n")
		case len(workshop.Exercises()) + 1:
			fmt.Fprint(l.Out, "\n"+translate.Text(shopHeading)+"\n\n")
		}
		state := "open"
		switch {
		case judged.Done():
			state = "done"
		case e.Number > len(simulations.Stages()) && !inShop(e):
			nextOptional = cmp.Or(nextOptional, exerciseCommand(e))
		default:
			next = cmp.Or(next, exerciseCommand(e))
		}
		line := fmt.Sprintf("  %s %2d  %s%s", drawing.Pad(4, translate.Text(state)), e.Number, drawing.Pad(49, translate.Text(e.Title)), translate.Text(failedStep(judged.Judged)))
		fmt.Fprintln(l.Out, strings.TrimRight(line, " "))
		showBusy()
	}
	fmt.Fprintln(l.Out, "\n"+translate.Text("This computer can build and test locks, so it is ready."))
	_, err := fmt.Fprintf(l.Out, "\nNext: %s\n", cmp.Or(next, nextOptional, commands.Make("matrix")))
	return err
}

// failedStep names the step that has failed, in a few words.
func failedStep(j userlock.Judged) string {
	switch last := j.Last(); {
	case j.Compiler != "":
		return "does not compile"
	case j.Crash != "":
		return "ends the process"
	case j.Reason != "", last.Step == "":
		return "not judged"
	case j.Done():
		return ""
	case last.Bounds != nil:
		return "every interleaving"
	default:
		return last.Step
	}
}

// reset restores the starter of an exercise and keeps the reader's files under other names: args are its number.
func (l *Lab) reset(args arguments) error {
	e, err := workshop.Find(args.number)
	if err != nil {
		return err
	}
	files, noFiles := e.ReaderFiles(l.Root)
	starter, noStarter := e.Starter(l.Root)
	if noFiles == nil && noStarter == nil && maps.EqualFunc(files, starter, slices.Equal) {
		return l.print(fmt.Sprintf("`%s` is still the starter: there is nothing to reset. Next: `%s`\n", l.editedFile(e), exerciseCommand(e)))
	}
	kept, err := e.Reset(l.Root)
	for _, file := range kept {
		fmt.Fprintln(l.Out, "kept:", l.path(file))
	}
	if err != nil {
		return err
	}
	return l.print(fmt.Sprintf("`%s` is the starter again. Next: `%s`\n", l.editedFile(e), exerciseCommand(e)))
}
