package lab

import (
	"context"
	"fmt"
	"strings"

	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/internal/ui/terminal"
)

const checkPrompt = "Press Enter to check your code, or s and Enter to see the solution first. "

// previewOwnLesson prints the last lesson, and leaves the bookmark alone, because no other command shows that lesson.
// Once the reader has edited the task's files, it also checks them. An unsolved task is not an error here.
func (l *Lab) previewOwnLesson() error {
	edited := seatsEdited(l.Root)
	question := i18n.Text(solutionPrompt)
	if edited && l.pager != nil {
		question = i18n.Text(checkPrompt)
		fmt.Fprintln(l.Out, paragraphs(i18n.Text("Your result follows the lesson. To skip to it, quit at any prompt.")))
	}
	if err := l.printOwnLesson(question); err != nil {
		return err
	}
	place := i18n.Sprintf("Your place in the course has not changed. To continue from there: `%s`", commands.Make("next"))
	again := commands.Make("next", ownLesson)
	if !edited {
		return l.printEnding(place + "\n\n" + i18n.Sprintf("To get this task checked, edit `%s`, then run `%s`", l.path(buyersFile), again))
	}
	if p := l.pager; l.hasQuit() { // the reader has skipped the lesson or its solution, but still needs the result
		*p = terminal.Pager{Out: p.Out, In: p.In, Columns: p.Columns, Rows: p.Rows, Prompt: p.Prompt}
	}
	state, output, err := l.runSeats()
	if err != nil {
		return err
	}
	if !state.done() {
		fmt.Fprintln(l.Out)
		return l.printMissingStep(state, output, again)
	}
	_, advice := l.describeSeats(state)
	return l.printEnding(advice + "\n\n" + place)
}

// runSeats is checkSeats with a progress line. Ctrl-C ends it with the error interrupted.
func (l *Lab) runSeats() (seatsState, string, error) {
	l.showBusy(i18n.Text("building and running your tests"))
	ctx, stop := interruptible()
	defer stop()
	return l.checkSeats(ctx)
}

// printOwnTask prints the last lesson up to its task, and returns the rest.
func (l *Lab) printOwnTask() (solution string, err error) {
	problem, solution, err := l.guidedLesson(ownLesson, false)
	if err != nil {
		return "", err
	}
	introduction := section.Split(problem, 2)[0]
	if err := l.print(introduction); err != nil {
		return "", err
	}
	return solution, l.printSections(problem)
}

// printOwnLesson prints all of the last lesson, without a check. A terminal asks the question before the solution.
func (l *Lab) printOwnLesson(question string) error {
	solution, err := l.printOwnTask()
	if err != nil {
		return err
	}
	fmt.Fprintln(l.Out)
	if l.pager != nil {
		l.pager.Confirm(question, "s")
	}
	return l.printSections(solution)
}

// beginOwnLesson prints the last lesson up to its task, and leaves the check to the next visit.
func (v *visit) beginOwnLesson() (ending string, err error) {
	if _, err := v.printOwnTask(); err != nil || v.hasQuit() {
		return "", err
	}
	v.advance()
	if v.unsaved != nil { // the next visit would begin here again
		v.pause()
		fmt.Fprintln(v.Out)
		return v.finishOwnLesson()
	}
	return i18n.Sprintf("Your turn: edit `%s`, then run `%s`", v.path(buyersFile), v.command()), nil
}

// seatsOutputLines leaves room for a failing run, but not for the stacks of all goroutines.
const seatsOutputLines = 40

// shortSeatsOutput shortens the output of go test. If that is too long, it begins at the failing run, because a test's own
// log comes first and has a line for every run.
func shortSeatsOutput(output string) string {
	if at := failingRun.FindStringIndex(output); at != nil && at[0] > 0 && height(output) > seatsOutputLines {
		output = "    …\n" + output[at[0]:]
	}
	return beginning(evidence, 0, output).text(seatsOutputLines)
}

// finishOwnLesson checks the task of the last lesson and prints its solution. If a step is missing, it prints the output of
// go test and its own ending instead, and returns an exit status.
func (v *visit) finishOwnLesson() (ending string, err error) {
	if v.hasQuit() {
		return "", nil
	}
	state, output, err := v.runSeats()
	if err != nil {
		return "", err
	}
	if !state.done() {
		if err := v.printMissingStep(state, output, v.command()); err != nil {
			return "", err
		}
		return "", exitStatus(1)
	}
	_, advice := v.describeSeats(state)
	if err := v.print(advice + "\n\n"); err != nil {
		return "", err
	}
	_, solution, err := v.guidedLesson(ownLesson, true)
	if err != nil {
		return "", err
	}
	if err := v.printSections(solution); err != nil {
		return "", err
	}
	return v.endLesson(), nil
}

// printMissingStep prints the output of go test and what to do about it. The command again repeats the check.
func (l *Lab) printMissingStep(state seatsState, output, again string) error {
	fmt.Fprint(l.Out, shortSeatsOutput(output))
	_, advice := l.describeSeats(state)
	page := l.path(i18n.Text("simulations/docs/your-own-code.md"))
	return l.printEnding(advice + "\n\n" + i18n.Sprintf("If you are stuck, the solution is in `%s`. To check again: `%s`", page, again))
}

// describeSeats returns the missing step in a few words for make progress, and in Markdown for make next.
func (l *Lab) describeSeats(state seatsState) (step, advice string) {
	buyers, book := l.path(buyersFile), l.path(bookFile)
	switch state {
	case seatsNotBuilt:
		return i18n.Text("does not compile"), i18n.Text("Your tests don't compile, so fix the errors above first.")
	case seatsAborted:
		return i18n.Text("panic or timeout"), i18n.Text("The tests panicked, timed out or hit a limit, which doesn't count as catching the bug. " +
			"Let them finish, and report the bug with `run.Errorf`.")
	case seatsSkipped:
		return i18n.Text("test is skipped"), i18n.Sprintf("Your test is skipped. Remove the `t.Skip` from `%s` and follow the other TODOs there.", buyers)
	case seatsMissed:
		return i18n.Text("misses the bug"), i18n.Sprintf("No test catches the bug in the original `book` yet. "+
			"In `%s`, let two buyers book, and call `run.Errorf` if they get too many seats. "+
			"If your test does that already, remove any `MaxPause`, because it hides the bug.", buyers)
	case seatsFalseAlarm:
		return i18n.Text("test is wrong"), i18n.Sprintf("Your test doesn't catch the bug yet, because it also fails with a correct `book` function. "+
			"Follow the TODOs in `%s` so that it fails only if too many seats are booked.", buyers)
	case seatsFailing:
		return i18n.Text("a test fails"), i18n.Sprintf("A test fails with your `book`, as shown above. Fix the bug in `%s` so that all tests pass.", book)
	case seatsCaught:
		return i18n.Text("a test fails"), i18n.Sprintf("Your test catches the original bug. Now change `%s` until all tests pass. "+
			"`MaxPause` would only hide the bug.", book)
	case seatsOversold:
		return i18n.Text("still oversells"), i18n.Sprintf("Your `book` can still book more seats than there are. "+
			"Our test found the run above, in which two buyers each ask for two of three seats, but your test missed it. "+
			"In `%s`, count the seats that the buyers got, and remove any `MaxPause`, because it only hides the bug. Then fix `%s`.", buyers, book)
	case seatsUnchecked:
		return "", i18n.Text("All tests pass. Your test needs your own `book_test.go`, so the lab could not check whether it catches the original bug.")
	default:
		return "", i18n.Text("The task is solved: your test catches the original bug, and all tests pass with your fix.")
	}
}

// printSeatsProgress prints the last lesson's part of make progress. It returns the command that leads to the task, or ""
// if nothing is left to do there.
func (l *Lab) printSeatsProgress(ctx context.Context) (next string, err error) {
	state, output, err := l.checkSeats(ctx)
	if err != nil {
		return "", err
	}
	step, _ := l.describeSeats(state)
	line := fmt.Sprintf("  %s     %s%s", drawing.Pad(4, doneOrOpen(state.done())), drawing.Pad(49, i18n.Text("write a test that catches a bug, then fix it")), step)
	fmt.Fprint(l.Out, "\n"+i18n.Text("Your own code")+"\n\n"+strings.TrimRight(line, " ")+"\n")
	switch place := readBookmark(l.Root).next; {
	case state.done():
		return "", nil
	case place == solutionStop:
		return commands.Make("next"), nil
	case state == seatsOversold: // go test passes, so the reader needs to see our run
		fmt.Fprintln(l.Out)
		err = l.printMissingStep(state, output, commands.Make("progress"))
	case place == endStop:
		return "", nil
	}
	return commands.Make("next", ownLesson), err
}
