package lab

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"redislocklab/simulations/commands"
	"redislocklab/simulations/drawing"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/markdown"
	"redislocklab/simulations/translate"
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
	colon, stop := ": ", "."
	if translate.Chinese() {
		colon, stop = "：", "。"
	}
	switch c.Verdict {
	case verdict.Broken:
		line := "BROKEN" + colon + list(c.Broken)
		if len(c.Violations) > 0 {
			line += " (" + translate.Text(string(c.Violations[0].Consequence())) + ")"
		}
		return line
	case verdict.Holds:
		if c.ServerRaces != nil && len(c.Kept) == 0 {
			return "holds in the races; not every interleaving was tried"
		}
		return "holds"
	}
	notJudged, reason := translate.Text("not judged"), translate.Lines(c.Reason)
	line := notJudged + colon + reason
	if drawing.Width(line) <= markdown.Width && !strings.Contains(line, "\n") {
		return line
	}
	if before, command, found := strings.Cut(reason, "`"); found && strings.Count(command, "`") == 1 && strings.HasSuffix(command, "`") {
		return markdown.Wrap(capitalize(before)) + "\n  " + strings.TrimSuffix(command, "`") + "\n\n" + notJudged // on one line, to be copied
	}
	return markdown.Wrap(capitalize(reason)+stop) + "\n" + notJudged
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
		text += fmt.Sprintf("Methods: %s.", strings.Join(c.Methods, ", "))
		if c.Key != "" {
			text += fmt.Sprintf(" Key: `%s`", c.Key)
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
		text += "\n" + skippedSteps(lock, c) + "\n"
	}
	if c.Verdict == verdict.Holds {
		text += sentenceList("Tested:", c.Tested) + sentenceList("Not tested:", c.NotTested) + sentenceList("Assumed:", c.Assumptions)
	} else {
		text += sentenceList("Not tested:", c.NotTested)
	}
	for _, f := range slices.Backward(c.Violations) { // the worst is next to the advice
		text += "\n" + violationText(lock, c, f)
	}
	text += "\n"
	for _, sentence := range c.Guidance {
		text += keepCommand(translate.Text(sentence)) + "\n\n"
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

var finalCommand = regexp.MustCompile(`([:：] ?)([\w./]+ (?:stage\d|beyond))$`)

// keepCommand marks the command at the end of a sentence as code, which stays on one line.
func keepCommand(sentence string) string { return finalCommand.ReplaceAllString(sentence, "$1`$2`") }

// violationText shows a run that breaks a promise, its consequence, and how to repeat it.
func violationText(lock userlock.Lock, c userlock.Conclusion, f userlock.Finding) string {
	text := runBlock(strings.TrimRight(f.Story, "\n") + "\n" + translate.Text("Consequence: "+string(f.Consequence())+".") + "\n")
	if remark := f.Remark(); remark != "" {
		text += "\n" + remark + "\n"
	}
	text += "\n" + markdown.Fence("text", commands.Fold(markdown.Width-4, "Again: ", replayLockCommand(lock, c, f))+"\n")
	if f.OnServer && lock.Program == "" {
		text += "\nIt happened on your server: use the same REDIS_URL.\n"
	}
	return text
}

// skippedSteps says that steps are missing. A program in another language cannot end the process of the judge.
func skippedSteps(lock userlock.Lock, c userlock.Conclusion) string {
	if lock.Program != "" || c.Reason != "" {
		return "The judge has skipped the remaining steps."
	}
	return "The judge has skipped the remaining steps, because the lock ends the process."
}

// explorations says which promises hold in every interleaving.
func explorations(c userlock.Conclusion) (text string) {
	bounds, lines := "", ""
	for i, f := range c.Explorations {
		if bounds != f.Bounds.String() {
			bounds = f.Bounds.String()
			text += fmt.Sprintf("\nE%s:\n\n", strings.TrimPrefix(bounds, "e"))
		}
		checked := promiseNames(f, f.Checked...)
		switch f.Verdict {
		case verdict.Broken:
			lines += fmt.Sprintf("BROKEN  %s, after %s\n", promiseNames(f, f.Invariant), plural(f.Schedules, "schedule"))
		case verdict.Holds:
			line := fmt.Sprintf("holds   %s, %s\n", checked, plural(f.Schedules, "schedule"))
			if drawing.Width(line) > markdown.Width-2 {
				line = fmt.Sprintf("holds   %s\n        %s\n", checked, plural(f.Schedules, "schedule"))
			}
			lines += line
		default:
			lines += fmt.Sprintf("%-7s %s\n", cmp.Or(f.Verdict, "ended"), checked)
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
			names[i] = translate.Text(string(promise) + " (apart from delays)")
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
		if promises = string(f.Invariant); f.Invariant == judge.Sound { // which every run checks
			promises = commands.List(f.Checked)
		}
	}
	actors := ""
	if f.Bounds != nil {
		actors = actorsArgument(*f.Bounds, f.Replay())
	}
	return commands.Make("replay-lock", c.Argument, f.Replay(), promises, actors)
}
