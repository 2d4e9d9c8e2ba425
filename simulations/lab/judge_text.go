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
		return "BROKEN" + colon + list(c.Broken)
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
		text += "\n\n" + raceTable(lock, c) + "\n"
	}
	text += explorations(c)
	if c.Rules != nil && !slices.ContainsFunc(c.Races, isNotJudged) { // otherwise, most rules are not judged either
		text += "\n" + rulesText(c.Rules, allRules)
	}
	if c.Incomplete {
		text += "\n" + skippedSteps(lock, c) + "\n"
	}
	for _, f := range slices.Backward(c.Violations) { // the worst is next to the advice
		text += "\n" + runBlock(f.Story)
		if remark := f.Remark(); remark != "" {
			text += "\n" + remark + "\n"
		}
		if replay := replayLockCommand(lock, c, f); replay != "" {
			text += "\n" + markdown.Fence("text", commands.Fold(markdown.Width-4, "Again: ", replay)+"\n")
		}
	}
	if c.Verdict == verdict.NotJudged {
		return text + "\n"
	}
	return text + "\n" + advice(lock, c) + "\n\n"
}

// skippedSteps says that steps are missing. A program in another language cannot end the process of the judge.
func skippedSteps(lock userlock.Lock, c userlock.Conclusion) string {
	if lock.Program != "" || c.Reason != "" {
		return "The judge has skipped the remaining steps."
	}
	return "The judge has skipped the remaining steps, because the lock ends the process."
}

// raceTable compares the verdicts of the races with those of two stages. It omits the races that need a method
// that the lock does not have.
func raceTable(lock userlock.Lock, c userlock.Conclusion) string {
	text := "| race | promise | this lock | stage 3 | stage 5 |"
	switch {
	case c.ServerRaces != nil && lock.Program != "":
		text += " in real time |"
	case c.ServerRaces != nil:
		text += " on your server |"
	}
	text += "\n|---|---|---|---|---|\n"
	hasUncounted := false
	result := func(f userlock.Finding) string {
		if c.Counts(f) {
			return string(cmp.Or(f.Verdict, "ended"))
		}
		hasUncounted = true
		return string(f.Verdict) + "*"
	}
	ranOnServer := func(race string) bool {
		return slices.ContainsFunc(c.ServerRaces, func(f userlock.Finding) bool { return f.Race == race && f.Verdict != verdict.NotOffered })
	}
	for _, f := range c.Races {
		if f.Verdict == verdict.NotOffered {
			if !ranOnServer(f.Race) {
				continue
			}
			f.Verdict = "–"
		}
		race, _ := simulations.FindScenario(f.Race, simulations.Scenarios())
		text += fmt.Sprintf("| %s | %s | %s | %s | %s |", f.Race, race.About, result(f),
			simulations.Expected(f.Race, "stage3"), simulations.Expected(f.Race, "stage5"))
		for _, onServer := range c.ServerRaces {
			if onServer.Race == f.Race {
				text += fmt.Sprintf(" %s |", result(onServer))
			}
		}
		text += "\n"
	}
	if c.RealTime != "" {
		text += "\nThe lock is judged only in real time, because " + c.RealTime + ".\n"
	}
	switch {
	case hasUncounted && lock.Bounds.Check != nil:
		text += "\n`*` PROMISES does not include this, so it does not affect the verdict.\n"
	case hasUncounted:
		text += "\n`*` The lock does not promise to hold here. This does not affect the verdict.\n"
	}
	return text + otherViolations(c) + otherReasons(c)
}

// otherReasons says why races are not judged, unless the verdict says it.
func otherReasons(c userlock.Conclusion) (text string) {
	var reasons []string
	for _, f := range slices.Concat(c.Races, c.ServerRaces) {
		known := slices.Contains(reasons, f.Reason) || c.Verdict == verdict.NotJudged && f.Reason == c.Reason
		if f.Verdict == verdict.NotJudged && !known {
			reasons = append(reasons, f.Reason)
			text += fmt.Sprintf("\nSome races are not judged: %s.\n", f.Reason)
		}
	}
	return text
}

// otherViolations names the races in which the lock breaks a promise other than the one in their row of the table.
func otherViolations(c userlock.Conclusion) (text string) {
	races := map[judge.Invariant][]string{}
	for _, f := range slices.Concat(c.Races, c.ServerRaces) {
		race, _ := simulations.FindScenario(f.Race, simulations.Scenarios())
		if f.Verdict == verdict.Broken && f.Invariant != race.About && c.Counts(f) && !slices.Contains(races[f.Invariant], f.Race) {
			races[f.Invariant] = append(races[f.Invariant], f.Race)
		}
	}
	for _, promise := range slices.Sorted(maps.Keys(races)) {
		text += fmt.Sprintf("\nThe promise that breaks in %s is %s.\n", strings.Join(races[promise], ", "), promise)
	}
	return text
}

// explorations says which promises hold in every interleaving.
func explorations(c userlock.Conclusion) (text string) {
	bounds, lines := "", ""
	for i, f := range c.Explorations {
		if bounds != f.Bounds.String() {
			bounds = f.Bounds.String()
			text += fmt.Sprintf("\nE%s:\n\n", strings.TrimPrefix(bounds, "e"))
		}
		checked := strings.Join(judge.Names(f.Checked, f.Bounds.OnlyCrashes), ", ")
		switch f.Verdict {
		case verdict.Broken:
			lines += fmt.Sprintf("BROKEN  %s, after %s\n", f.Invariant, plural(f.Schedules, "schedule"))
		case verdict.Holds:
			lines += fmt.Sprintf("holds   %s, %s\n", checked, plural(f.Schedules, "schedule"))
		default:
			lines += fmt.Sprintf("%-7s %s\n", cmp.Or(f.Verdict, "ended"), checked)
		}
		if i+1 == len(c.Explorations) || c.Explorations[i+1].Bounds.String() != bounds {
			text, lines = text+markdown.Fence("text", lines), ""
		}
	}
	if untried := c.Untried(); untried != "" && c.Reason != untried {
		text += "\n*stopped*: " + untried + ". Until then, these promises were not broken.\n"
	}
	return text
}

// replayLockCommand returns the make command that repeats the run of a finding; "" if there is no run, or if only
// the server of REDIS_URL shows it, because a replay is simulated.
func replayLockCommand(lock userlock.Lock, c userlock.Conclusion, f userlock.Finding) string {
	if f.Replay() == "" || f.OnServer {
		return ""
	}
	promises := ""
	if f.Bounds != nil && (len(f.Checked) < len(c.Explorations[0].Checked) || lock.Bounds.Check != nil) {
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
