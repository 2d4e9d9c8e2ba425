package lab

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"redislocklab/simulations/commands"
	"redislocklab/simulations/drawing"
	"redislocklab/simulations/explorer"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/markdown"
	"redislocklab/simulations/translate"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/workshop"
)

// exerciseResult is all that make exercise prints: the task until it is solved, the steps, what has failed, and what to type next.
func (l *Lab) exerciseResult(e workshop.Exercise, request workshop.Request, j userlock.Judged, colours markdown.Colours) string {
	if j.Compiler != "" {
		return j.Compiler + "\n"
	}
	var text strings.Builder
	fmt.Fprintf(&text, "# Exercise %d: %s\n\n", e.Number, e.Title)
	if inShop(e) {
		return markdown.Render(text.String()+l.handlerResult(e, request, j), colours)
	}
	whole := request.Race+request.Schedule == ""
	if whole && !j.Done() { // it comes first, so that a small screen keeps the result
		task, _ := e.Task(l.Root) // the result is useful without it
		text.WriteString(task)
	}
	text.WriteString(markdown.Fence("text", firstLines(stepList(j), 99)))
	text.WriteString(printed("Your lock has printed in this run:", request, j))
	switch {
	case j.Reason != "":
		text.WriteString("\nThe judge has no result: " + j.Reason + ".\n")
	case j.Crash != "":
		sentence, stack, _ := strings.Cut(j.Crash, "\n")
		text.WriteString("\n" + translatePhrase(sentence) + "\n")
		if rule := j.Last().Rule; rule != "" {
			text.WriteString("\nThe rule that was checked: " + rule + "\n")
		}
		if stack != "" {
			text.WriteString("\n" + markdown.Fence("text", firstLines(stack+"\n", 1)))
		}
	case !j.Done() || !whole:
		text.WriteString(violation(j.Last()))
	}
	if j.Advice != "" {
		text.WriteString("\n" + j.Advice + "\n")
	}
	if whole && e.Steps != nil {
		text.WriteString("\n" + markdown.Fence("text", stepProgress(e, j)))
	}
	text.WriteString("\n" + l.nextStep(e, request, j))
	return markdown.Render(text.String(), colours)
}

// printed shows the beginning of what the reader's code has printed in the run that is shown, if there is one.
func printed(heading string, request workshop.Request, j userlock.Judged) string {
	if strings.TrimSpace(j.Printed) == "" || j.Done() && request.Race+request.Schedule == "" {
		return ""
	}
	return "\n" + heading + "\n\n" + markdown.Fence("text", firstLines(j.Printed, 10))
}

// stepList has a line for each step.
func stepList(j userlock.Judged) (text string) {
	for _, f := range j.Findings {
		result, size := string(f.Verdict), ""
		switch {
		case f.Verdict == "":
			result = "ended"
		case f.Rules > 0 && f.Verdict == verdict.Holds:
			size = ", " + plural(f.Rules, "rule")
		case f.Schedules > 0 && f.Verdict == verdict.Holds:
			size = fmt.Sprintf("\n        %s schedules; each keeps these promises:\n        %s", drawing.Thousands(f.Schedules), list(f.Checked))
			if f.Bounds != nil && f.Bounds.OnlyCrashes && slices.Contains(f.Checked, judge.NoOrphan) {
				size += "\n        " + noOrphanMeans()
			}
		}
		text += fmt.Sprintf("%-7s %s%s\n", result, f.Step, size)
	}
	return text
}

// violation shows the run of a finding, and the rule or the promise that it breaks.
func violation(f userlock.Finding) string {
	switch {
	case f.Rule != "":
		text := fmt.Sprintf("\nThe rule: %s\n\n%s", f.Rule, runBlock(f.Story))
		if f.Transcript != "" {
			text += "\nThe last commands, replies and results:\n\n" + markdown.Fence("text", foldTranscript(f.Transcript))
		}
		if f.Asked != "" {
			text += fmt.Sprintf("\nThe check is in simulations/%s.\n", f.Asked)
		}
		return text
	case f.Invariant.Meaning() != "":
		meaning := f.Invariant.Meaning()
		if f.Run != nil {
			meaning = f.Invariant.MeaningIn(f.Run.Trace)
		}
		return "\n" + runBlock(f.Story) + fmt.Sprintf("\n%s means: %s\n", f.Invariant, meaning)
	case f.Verdict == verdict.NotJudged && f.Run != nil && f.Run.Lacks != "":
		return fmt.Sprintf("\nThe simulated Redis does not support %s. Solve the exercise without that.\n", f.Run.Lacks)
	case f.Verdict == verdict.NotOffered:
		return "\n" + f.Story
	}
	return "\n" + runBlock(f.Story)
}

// foldTranscript continues long lines below their command, because their end has the reply.
func foldTranscript(transcript string) (text string) {
	const indent = len("    0s A    ")
	for line := range strings.Lines(transcript) {
		if drawing.Width(line) <= markdown.Width-2 {
			text += line
			continue
		}
		folded := strings.TrimSuffix(drawing.Fill(markdown.Width-4-indent, line[indent:]), "\n")
		text += line[:indent] + strings.ReplaceAll(folded, "\n", "\n"+strings.Repeat(" ", indent+2)) + "\n"
	}
	return text
}

// nextStep explains the result and names the command to type next.
func (l *Lab) nextStep(e workshop.Exercise, request workshop.Request, j userlock.Judged) string {
	last := j.Last()
	switch {
	case request.Race+request.Schedule != "":
		return "The whole exercise: " + exerciseCommand(e) + "\n"
	case j.Done():
		return l.summary(e, j)
	case !j.Ran(), last.Verdict != verdict.Broken:
		return retry(e, last)
	case e.Untouched(l.Root, j.Files) && last.Race == e.Race:
		return fmt.Sprintf("This is expected, because you have not changed the lock yet. "+
			"TODO marks the place to change: %s, line %d.\n\n", l.editedFile(e), j.Files.Todo()) + retry(e, last)
	case last.Race == e.Race:
		return "This is the race of the exercise, and the lock still breaks in it.\n\n" + retry(e, last)
	case slices.Contains(e.Earlier, last.Race):
		return "Before your change, the lock held in this race.\n\n" + retry(e, last)
	}
	return retry(e, last)
}

func retry(e workshop.Exercise, f userlock.Finding) string {
	number := fmt.Sprint(e.Number)
	return markdown.Fence("text", commands.Fold(markdown.Width-4, "Again:  ", commands.Make("exercise", number, f.Replay()))+
		"\nA hint: "+commands.Make("hint", number)+"\n")
}

func exerciseCommand(e workshop.Exercise) string {
	return commands.Make("exercise", fmt.Sprint(e.Number))
}

// summary says what a solved exercise has shown, and what its lock costs.
func (l *Lab) summary(e workshop.Exercise, j userlock.Judged) string {
	text := "Done. The lock holds within these bounds. Larger ones were not tried.\n\n"
	if !slices.ContainsFunc(e.Orders, func(b explorer.Bounds) bool { return b.Expiries >= 0 }) {
		stage := commands.Stage(cmp.Or(e.Answer, e.From))
		text += fmt.Sprintf("Not tried: a lease that ends while its holder is slow. In that case the lock still breaks, "+
			"like stage %s: `%s`. A later stage fixes this.\n\n", stage, commands.Make("explore", stage))
	}
	for _, f := range j.Findings {
		if f.Race != e.Race || e.Answer == "" {
			continue
		}
		if answer, err := l.playRace(e.Race, e.Answer); err == nil && f.Commands > answer.Trace.Commands() {
			text += fmt.Sprintf("In %s, your lock sends %d commands, and %s sends %d.\n\n", e.Race, f.Commands, e.Answer, answer.Trace.Commands())
		}
	}
	return text + afterExercise(e)
}

// afterExercise names the commands that follow a solved exercise.
func afterExercise(e workshop.Exercise) string {
	return markdown.Fence("text", fmt.Sprintf("Compare: %s\nNext:    %s\n", commands.Make("compare", fmt.Sprint(e.Number)), e.Next))
}

// firstLines keeps the first n lines, and of each as much as fits the screen.
func firstLines(text string, n int) (kept string) {
	for line := range strings.Lines(text) {
		if n--; n < 0 {
			return kept + "…\n"
		}
		line = strings.TrimRight(line, "\r\n")
		if utf8.RuneCountInString(line) > markdown.Width-4 {
			line = string([]rune(line)[:markdown.Width-5]) + "…"
		}
		kept += line + "\n"
	}
	return kept
}

// translatePhrase translates a sentence that was made of a phrase, such as "the lock panics at …". It returns others
// unchanged.
func translatePhrase(sentence string) string {
	phrase := strings.TrimSuffix(strings.Replace(sentence, "The ", "the ", 1), ".")
	if translated := translate.Text(phrase); translated != phrase && translate.Text(sentence) == sentence {
		return translated + "。"
	}
	return sentence
}
