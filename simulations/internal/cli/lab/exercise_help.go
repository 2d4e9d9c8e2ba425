package lab

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"redislocklab/simulations/internal/course/workshop"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/internal/ui/markdown"
)

// hint prints one hint: args are the number of the exercise, and of the hint; "" is the first.
// Of an exercise with steps, it judges the reader's code first, and prints only the part for the open step.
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
	hint := hints[n-1]
	if e.Steps != nil {
		judged, err := l.runExercise(e, workshop.Request{})
		if errors.Is(err, interrupted) { // after another error, the first step is still of use
			return err
		}
		hint = l.forOpenStep(hint, e, judged) + l.whyFirstStep(e, judged)
	}
	text := "## " + markdown.FoldCode(hint) + "\n"
	if n < len(hints) {
		text += "\n" + i18n.Sprintf("Next: %s", commands.Make("hint", fmt.Sprint(e.Number), fmt.Sprint(n+1))) + "\n"
	}
	return l.print(text)
}

// forOpenStep returns the title of a hint and its section for the open step. It returns the whole hint if all steps
// are done.
func (l *Lab) forOpenStep(hint string, e workshop.Exercise, j findings.Judged) string {
	const heading = "\n### "
	sections, open := strings.Split(hint, heading), stepsDone(e, j)+1
	if open >= len(sections) {
		return hint
	}
	title := sections[0]
	if open > 1 && j.Last().Verdict == verdict.Broken && failsOutsideSteps(e, j) {
		title += "\n" + i18n.Sprintf("Your lock fails a check that this step is not about, so fix that first. `%s` shows the mistake.", exerciseCommand(e)) + "\n"
	}
	if open < len(e.Steps) { // the warning comes first, because the hint may replace code
		title += "\n" + i18n.Sprintf("This hint is for step %d. If you have already begun a later step, the mistake may be there instead. "+
			"In that case, keep the code that you have written, and read that step's hints in `%s`.", open, l.hintsFile(e)) + "\n"
	}
	return title + heading + sections[open]
}

// hintsFile returns the path of the exercise's hints in the language of the output.
func (l *Lab) hintsFile(e workshop.Exercise) string {
	return l.path(e.Folder + "/" + i18n.Text("hints.md"))
}

// whyFirstStep returns a paragraph to follow the hint if nothing was judged, so that the open step is not known; else "".
func (l *Lab) whyFirstStep(e workshop.Exercise, j findings.Judged) string {
	if len(j.Findings) > 0 || j.Cause == cause.MissingMethod {
		return ""
	}
	return "\n\n" + i18n.Sprintf("This is the hint for step 1, because your lock could not be tested (`%s` shows why). "+
		"To get the hint for a later step, fix that and ask again, or read `%s`.", exerciseCommand(e), l.hintsFile(e))
}

// progress judges every exercise, and prints a line for each.
func (l *Lab) progress(arguments) error {
	ctx, stop := interruptible()
	defer stop()
	next, nextOptional := "", ""
	fmt.Fprintln(l.Out, strings.Repeat(" ", 11)+drawing.Pad(49, i18n.Text("exercise"))+i18n.Text("first failure"))
	type result struct {
		findings.Judged
		error
	}
	showBusy := func() { l.showBusy(i18n.Text("building and testing your locks")) }
	showBusy()
	together := l.buildExercises(ctx, func(e workshop.Exercise) []findings.Files {
		files, _ := e.ReaderFiles(l.Root) // Run returns the error
		return []findings.Files{files}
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
		if e.Heading != "" {
			fmt.Fprint(l.Out, "\n"+i18n.Lookup(e.Heading)+"\n\n")
		}
		switch {
		case judged.Done():
		case e.Optional:
			nextOptional = cmp.Or(nextOptional, exerciseCommand(e))
		default:
			next = cmp.Or(next, exerciseCommand(e))
		}
		line := fmt.Sprintf("  %s %2d  %s%s", drawing.Pad(4, doneOrOpen(judged.Done())), e.Number, drawing.Pad(49, listedTitle(e)), failedStep(e, judged.Judged))
		fmt.Fprintln(l.Out, strings.TrimRight(line, " "))
		showBusy()
	}
	nextOwn, err := l.printSeatsProgress(ctx)
	if err != nil {
		return err
	}
	fmt.Fprintln(l.Out, "\n"+i18n.Text("This computer can build and test locks, so it is ready."))
	_, err = fmt.Fprintln(l.Out, "\n"+i18n.Sprintf("Next: %s", cmp.Or(next, nextOwn, nextOptional, commands.Make("matrix"))))
	return err
}

// failedStep names the step that has failed, in a few words.
func failedStep(e workshop.Exercise, j findings.Judged) string {
	switch last := j.Last(); {
	case j.Compiler != "":
		return i18n.Text("does not compile")
	case j.Crash != "":
		return i18n.Text("ends the process")
	case j.Cause == cause.MissingMethod:
		return i18n.Text("lacks a method")
	case j.Reason != "", last.Step == "":
		return i18n.Text("not judged")
	case j.Done():
		return ""
	case last.Bounds != nil:
		return i18n.Text("every interleaving")
	case last.Race == "" && last.Group == 0 && !e.IsHandler(): // the name of the contract's last part is too wide for the column
		return i18n.Text("the contract")
	default:
		return checkName(e, last)
	}
}

// reset restores the starter of an exercise and keeps the reader's files under other names: args are its number.
func (l *Lab) reset(args arguments) error {
	e, err := workshop.Find(args.number)
	if err != nil {
		return err
	}
	check := l.checkCommand(e)
	files, noFiles := e.ReaderFiles(l.Root)
	starter, noStarter := e.Starter(l.Root)
	if noFiles == nil && noStarter == nil && maps.EqualFunc(files, starter, slices.Equal) {
		return l.print(i18n.Sprintf("`%s` is still the starter, so there is nothing to reset. Next: `%s`", l.editedFile(e), check) + "\n")
	}
	kept, err := e.Reset(l.Root)
	for _, file := range kept {
		fmt.Fprintln(l.Out, i18n.Sprintf("kept: %s", l.path(file)))
	}
	if err != nil {
		return err
	}
	return l.print(i18n.Sprintf("`%s` has been reset to the starter. Next: `%s`", l.editedFile(e), check) + "\n")
}
