package lab

import (
	"fmt"
	"slices"
	"strings"

	"redislocklab/simulations/commands"
	"redislocklab/simulations/drawing"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/markdown"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
)

// judgeText is what make judge prints. allRules lists the conventions that the lock does not keep.
func judgeText(lock userlock.Lock, c userlock.Conclusion, allRules bool, colours markdown.Colours) string {
	if len(c.Findings) == 0 {
		return withoutRun(c, colours)
	}
	return markdown.Render(judgeDetails(lock, c, allRules), colours) + colours.Verdicts(verdictLine(c)) + "\n"
}

// withoutRun explains why there is no run to show: the lock does not compile, ends the process, or cannot be judged.
func withoutRun(c userlock.Conclusion, colours markdown.Colours) string {
	text := ""
	switch {
	case c.Compiler != "":
		text = c.Compiler + "\n\n"
	case c.Crash != "":
		text = markdown.Render(runBlock(c.Crash+"\n"), colours) + "\n"
	}
	return text + colours.Verdicts(verdictLine(c)) + "\n"
}

// verdictLine is the last line. A reason that does not fit into it stands above.
func verdictLine(c userlock.Conclusion) string {
	switch c.Verdict {
	case verdict.Broken:
		line := i18n.Sprintf("BROKEN: %s", list(c.Broken))
		if len(c.Violations) > 0 {
			line += " (" + c.Violations[0].Consequence().Word() + ")"
		}
		return line
	case verdict.Holds:
		if c.ServerRaces != nil && len(c.Kept) == 0 {
			return i18n.Text("holds in the races; not every interleaving was tried")
		}
		return c.Verdict.Word()
	}
	line := i18n.Sprintf("not judged: %s", c.Reason)
	if drawing.Width(line) <= markdown.Width && !strings.Contains(line, "\n") {
		return line
	}
	if before, command, found := strings.Cut(c.Reason, "`"); found && strings.Count(command, "`") == 1 && strings.HasSuffix(command, "`") {
		// Code at the end of the Markdown gets a line of its own, to be copied.
		return markdown.Wrap(i18n.Capitalize(before)) + "\n  " + strings.TrimSuffix(command, "`") + "\n\n" + c.Verdict.Word()
	}
	return markdown.Wrap(i18n.Sprintf("%s.", i18n.Capitalize(c.Reason))) + "\n" + c.Verdict.Word()
}

// judgeDetails is everything before the verdict, as Markdown. What explains the verdict comes last, because that
// is what a terminal shows.
func judgeDetails(lock userlock.Lock, c userlock.Conclusion, allRules bool) string {
	text := fmt.Sprintf("# %s\n\n", c.Folder)
	isNotJudged := func(f userlock.Finding) bool { return f.Verdict == verdict.NotJudged }
	hasResult := func(f userlock.Finding) bool { return !isNotJudged(f) && f.Verdict != verdict.NotOffered }
	if c.Verdict == verdict.NotJudged && !slices.ContainsFunc(slices.Concat(c.Races, c.ServerRaces), hasResult) {
		return text // the reason says everything
	}
	if c.Races != nil {
		methods := strings.Join(c.Methods, ", ")
		if c.Key == "" {
			text += i18n.Sprintf("Methods: %s.", methods)
		} else {
			text += i18n.Sprintf("Methods: %s. Key: `%s`", methods, c.Key)
		}
		if c.Lease != "" && c.Verdict != verdict.Holds { // otherwise, the assumptions have it
			text += "\n\n" + c.Lease
		}
		text += "\n\n" + raceTable(lock, c) + "\n"
	}
	text += explorations(c)
	if c.Rules != nil && !slices.ContainsFunc(c.Races, isNotJudged) { // otherwise, most rules are not judged either
		text += "\n" + rulesText(c.Rules, allRules)
	}
	if c.Incomplete {
		text += paragraph(skippedSteps(lock, c))
	}
	notTested := sentenceList(i18n.Text("Not tested:"), c.NotTested)
	if c.Verdict == verdict.Holds {
		text += sentenceList(i18n.Text("Tested:"), c.Tested) + notTested + sentenceList(i18n.Text("Assumed:"), c.Assumptions)
	} else {
		text += notTested
	}
	for _, f := range slices.Backward(c.Violations) { // the worst is next to the advice
		text += "\n" + violationText(lock, c, f)
	}
	text += "\n"
	for _, sentence := range c.GuidanceInMarkdown() {
		text += sentence + "\n\n"
	}
	return text
}

// sentenceList returns a list with a heading; "" if it is empty.
func sentenceList(heading string, sentences []string) string {
	if len(sentences) == 0 {
		return ""
	}
	return "\n" + heading + "\n- " + strings.Join(sentences, "\n- ") + "\n"
}

// paragraph returns a text after an empty line.
func paragraph(text string) string { return "\n" + text + "\n" }

func consequenceOf(f userlock.Finding) string {
	return i18n.Sprintf("Consequence: %s.", f.Consequence().Word())
}

// violationText shows a run that breaks a promise, its consequence, and how to repeat it.
func violationText(lock userlock.Lock, c userlock.Conclusion, f userlock.Finding) string {
	text := runBlock(strings.TrimRight(f.Story, "\n") + "\n" + consequenceOf(f) + "\n")
	if remark := f.Remark(); remark != "" {
		text += paragraph(remark)
	}
	text += "\n" + markdown.Fence("text", commands.Fold(markdown.Width-4, i18n.Text("Again: "), replayLockCommand(lock, c, f))+"\n")
	if f.OnServer && lock.Program == "" {
		text += paragraph(i18n.Text("It happened on your server: use the same REDIS_URL."))
	}
	return text
}

// skippedSteps says that steps are missing. A program in another language cannot end the process of the judge.
func skippedSteps(lock userlock.Lock, c userlock.Conclusion) string {
	if lock.Program != "" || c.Reason != "" {
		return i18n.Text("The judge has skipped the remaining steps.")
	}
	return i18n.Text("The judge has skipped the remaining steps, because the lock ends the process.")
}

// explorations says which promises hold in every interleaving.
func explorations(c userlock.Conclusion) (text string) {
	bounds, lines := "", ""
	for i, f := range c.Explorations {
		if bounds != f.Bounds.String() {
			bounds = f.Bounds.String()
			text += paragraph(i18n.Sprintf("%s:", f.Bounds.Heading())) + "\n"
		}
		checked, count := promiseNames(f, f.Checked...), countSchedules(f.Schedules)
		switch f.Verdict {
		case verdict.Broken:
			lines += i18n.Sprintf("BROKEN  %s, after %s", promiseNames(f, f.Invariant), count) + "\n"
		case verdict.Holds:
			line := i18n.Sprintf("holds   %s, %s", checked, count) + "\n"
			if drawing.Width(line) > markdown.Width-2 {
				line = verdictColumn(f.Verdict) + checked + "\n        " + count + "\n"
			}
			lines += line
		default:
			lines += drawing.Pad(7, resultWord(f)) + " " + checked + "\n"
		}
		if i+1 == len(c.Explorations) || c.Explorations[i+1].Bounds.String() != bounds {
			text, lines = text+markdown.Fence("text", lines), ""
		}
	}
	return text
}

// promiseNames lists promises as an exploration has checked them.
func promiseNames(f userlock.Finding, promises ...judge.Invariant) string {
	names := judge.Names(promises, f.Bounds.OnlyCrashes)
	for i, promise := range promises {
		if slices.Contains(f.Bounds.ExcuseDelays, promise) {
			names[i] = i18n.Sprintf("%s (apart from delays)", promise)
		}
	}
	return strings.Join(names, ", ")
}

// replayLockCommand returns the command that repeats the run of a finding. If that is neither a race nor a schedule, a
// violation is repeated by judging the lock again, and other findings have no command.
func replayLockCommand(lock userlock.Lock, c userlock.Conclusion, f userlock.Finding) string {
	switch {
	case f.Replay() == "" && f.Verdict == verdict.Broken:
		return commands.Make("judge", c.Argument)
	case f.Replay() == "":
		return ""
	}
	promises := ""
	if f.Bounds != nil && (len(f.Checked) < len(c.Explorations[0].Checked) || f.Bounds.ExcuseDelays != nil || lock.Bounds.Check != nil) {
		promises = string(f.Invariant)
		if f.Invariant == judge.Sound { // which every run checks
			promises = commands.List(f.Checked)
		}
	}
	actors := ""
	if f.Bounds != nil {
		actors = actorsArgument(*f.Bounds, f.Replay())
	}
	return commands.Make("replay-lock", c.Argument, f.Replay(), promises, actors)
}
