package lab

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"redislocklab/simulations/commands"
	"redislocklab/simulations/drawing"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/markdown"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/workshop"
)

// exerciseResult is all that make exercise prints: the task until it is solved, the steps, what has failed, and what to type next.
func (l *Lab) exerciseResult(e workshop.Exercise, request workshop.Request, j userlock.Judged, way wayOn, colours markdown.Colours) string {
	if j.Compiler != "" {
		return j.Compiler + "\n"
	}
	kind, whole := kindOf(e), request.Race+request.Schedule == ""
	text := exerciseHeading(e)
	if whole && !j.Done() { // it comes first, so that a small screen keeps the result
		task, _ := e.Task(l.Root) // the result is useful without it
		text += task
	}
	text += markdown.Fence("text", stepList(e, j))
	if !whole || !j.Done() {
		if strings.TrimSpace(j.Printed) != "" {
			text += "\n" + i18n.Lookup(kind.printed) + "\n\n" + markdown.Fence("text", firstLines(j.Printed, 10))
		}
		text += outcome(kind, j)
	}
	if j.Advice != "" {
		text += "\n" + j.Advice + "\n"
	}
	if !whole {
		return markdown.Render(text+"\n"+i18n.Sprintf("The whole exercise: %s", exerciseCommand(e))+"\n", colours)
	}
	if e.Steps != nil {
		text += "\n" + markdown.Fence("text", stepProgress(e, j))
	}
	return markdown.Render(text+"\n"+l.nextStep(e, j, way), colours)
}

// stepList has a line for each check that was begun.
func stepList(e workshop.Exercise, j userlock.Judged) (text string) {
	for _, f := range j.Findings {
		text += kindOf(e).line(e, f)
	}
	return text
}

// outcome shows the run that decides, or says why there is none.
func outcome(kind exerciseKind, j userlock.Judged) string {
	switch {
	case j.Reason != "":
		return noResult(j.Reason)
	case j.Crash == "":
		return kind.run(j.Last())
	}
	sentence, fatal := j.CrashParts()
	text := "\n" + sentence + "\n"
	if rule := j.Last().Rule; rule != "" {
		text += "\n" + i18n.Sprintf("The rule that was checked: %s", rule) + "\n"
	}
	if fatal != "" {
		text += "\n" + markdown.Fence("text", firstLines(fatal+"\n", 1))
	}
	return text
}

func noResult(reason string) string {
	return "\n" + i18n.Sprintf("The judge has no result: %s.", reason) + "\n"
}

// nextStep explains the result of the whole exercise, and names the commands to type next.
func (l *Lab) nextStep(e workshop.Exercise, j userlock.Judged, way wayOn) string {
	kind, last, number := kindOf(e), j.Last(), fmt.Sprint(e.Number)
	text := ""
	switch {
	case j.Done():
		text = i18n.Lookup(kind.done) + "\n\n"
	case !j.Ran(), last.Verdict != verdict.Broken:
	case last.Step == e.Race && e.Untouched(l.Root, j.Files):
		text = fmt.Sprintf(i18n.Lookup(kind.untouched), l.editedFile(e), j.Files.Todo()) + "\n\n"
	case last.Race == e.Race:
		text = i18n.Text("This is the race of the exercise, and the lock still breaks in it.") + "\n\n"
	case slices.Contains(e.Earlier, last.Race):
		text = i18n.Text("Before your change, the lock held in this race.") + "\n\n"
	}
	text += kind.remarks(l, e, j)
	if j.Done() {
		lines := i18n.Sprintf("Compare: %s", commands.Make("compare", number)) + "\n"
		if way.next != "" {
			lines += i18n.Sprintf("Next:    %s", way.next) + "\n"
		}
		return text + markdown.Fence("text", lines)
	}
	again := commands.Fold(markdown.Width-4, i18n.Text("Again:  "), cmp.Or(way.again, commands.Make("exercise", number, last.Replay())))
	return text + markdown.Fence("text", again+"\n"+i18n.Sprintf("A hint: %s", commands.Make("hint", number))+"\n")
}

// stepsDone returns how many steps of a divided exercise are done: those whose last check holds.
func stepsDone(e workshop.Exercise, j userlock.Judged) (n int) {
	for _, step := range e.Steps {
		if !slices.ContainsFunc(j.Findings, func(f userlock.Finding) bool { return f.Step == step.LastCheck && f.Verdict == verdict.Holds }) {
			break
		}
		n++
	}
	return n
}

// stepProgress has a line for each step of a divided exercise.
func stepProgress(e workshop.Exercise, j userlock.Judged) string {
	var text strings.Builder
	done := stepsDone(e, j)
	for i, step := range e.Steps {
		text.WriteString(drawing.Pad(8, doneOrOpen(i < done)) + i18n.Sprintf("step %d: %s", i+1, i18n.Lookup(step.Title)) + "\n")
	}
	return text.String()
}

func doneOrOpen(done bool) string {
	if done {
		return i18n.Text("done")
	}
	return i18n.Text("open")
}

// firstLines keeps the first n lines, and of each as much as fits the screen.
func firstLines(text string, n int) (kept string) {
	for line := range strings.Lines(text) {
		if n == 0 {
			return kept + "…\n"
		}
		n--
		line = strings.TrimRight(line, "\r\n")
		if utf8.RuneCountInString(line) > markdown.Width-4 {
			line = string([]rune(line)[:markdown.Width-5]) + "…"
		}
		kept += line + "\n"
	}
	return kept
}
