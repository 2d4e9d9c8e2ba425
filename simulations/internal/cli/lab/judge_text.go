package lab

import (
	"fmt"
	"slices"
	"strings"

	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/printable"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/internal/ui/markdown"
)

// detail says what the text has in addition to the short result.
type detail struct {
	steps bool // SHOW=all: the result of each step, and a run for each broken promise
	rules bool // RULES=all: each rule and convention that the lock does not keep
}

// judgeText is what make judge prints.
func judgeText(lock userlock.Lock, c conclusion.Conclusion, show detail, colours markdown.Colours) string {
	if len(c.Findings) == 0 {
		return withoutRun(c, colours)
	}
	return markdown.Render(beforeVerdict(lock, c, show), colours) + ending(c, colours)
}

// withoutRun explains why there is no run to show: the lock does not compile, ends the process, or cannot be judged.
func withoutRun(c conclusion.Conclusion, colours markdown.Colours) string {
	text := ""
	switch {
	case c.Compiler != "":
		text = c.Compiler + "\n\n"
	case c.Crash != "":
		text = markdown.Render(runBlock(c.Crash+"\n"), colours) + "\n"
	}
	return text + ending(c, colours)
}

// ending has the advice and the verdict. A reason that does not fit into the last line stands above the advice.
func ending(c conclusion.Conclusion, colours markdown.Colours) (text string) {
	if c.Verdict == verdict.NotJudged && !reasonFits(c) {
		text = longReason(c.Reason) + "\n"
	}
	for _, sentence := range c.GuidanceInMarkdown() {
		text += markdown.Render(sentence, colours) + "\n"
	}
	return text + colours.Verdicts(verdictLine(c)) + "\n"
}

// verdictLine is the last line.
func verdictLine(c conclusion.Conclusion) string {
	switch c.Verdict {
	case verdict.Broken:
		line := i18n.Sprintf("BROKEN: %s", list(c.Broken))
		if len(c.Violations) > 0 {
			line += " (" + conclusion.ConsequenceOf(c.Violations[0]).Word() + ")"
		}
		return line
	case verdict.Holds:
		if c.ServerRaces != nil && len(c.Kept) == 0 {
			return i18n.Text("holds in the races; not every interleaving was tried")
		}
		return c.Verdict.Word()
	}
	if reasonFits(c) {
		return i18n.Sprintf("not judged: %s", c.Reason)
	}
	return c.Verdict.Word()
}

func reasonFits(c conclusion.Conclusion) bool {
	return drawing.Width(i18n.Sprintf("not judged: %s", c.Reason)) <= markdown.Width && !strings.Contains(c.Reason, "\n")
}

// introduceReason begins a sentence with other words, because a reason may begin with a path or a name, which must keep its case.
func introduceReason(reason string) string { return i18n.Sprintf("There is no verdict: %s", reason) }

// longReason returns a reason as a paragraph. A command at its end gets a line of its own, to be copied.
func longReason(reason string) string {
	rest, endsWithCode := strings.CutSuffix(reason, "`")
	if start := strings.LastIndex(rest, "`"); endsWithCode && start >= 0 {
		before, command := printable.ProtectCode(rest[:start]), rest[start+1:]
		return printable.Unprotect(markdown.Wrap(introduceReason(before))) + "\n  " + command + "\n"
	}
	return markdown.Wrap(i18n.Sprintf("%s.", introduceReason(reason)))
}

// beforeVerdict is everything before the advice, as Markdown. What explains the verdict comes last, because that
// is what a terminal shows.
func beforeVerdict(lock userlock.Lock, c conclusion.Conclusion, show detail) string {
	text := fmt.Sprintf("# %s\n\n", c.Folder)
	hasResult := func(f findings.Finding) bool {
		return f.Verdict != verdict.NotJudged && f.Verdict != verdict.NotOffered
	}
	if c.Verdict == verdict.NotJudged && !slices.ContainsFunc(slices.Concat(c.Races, c.ServerRaces), hasResult) {
		return text // the reason says everything
	}
	text += aboutLock(c)
	if !c.Unusable() { // otherwise, every step fails in the same way
		text += stepsText(lock, c, show)
	}
	if c.Incomplete {
		text += paragraph(skippedSteps(lock, c))
	}
	text += "\n"
	for _, list := range c.Scope() {
		text += "## " + list.Heading + "\n- " + strings.Join(list.Sentences, "\n- ") + "\n"
	}
	return text + violationsText(lock, c, show) + "\n"
}

// aboutLock says what the judge has found out about the lock, and how it has run it.
func aboutLock(c conclusion.Conclusion) (text string) {
	switch methods := strings.Join(c.Methods, ", "); {
	case c.Key != "":
		text = paragraph(i18n.Sprintf("Methods: %s. Key: `%s`", methods, c.Key))
	case methods != "":
		text = paragraph(i18n.Sprintf("Methods: %s.", methods))
	}
	if c.Lease != "" && c.Verdict != verdict.Holds { // otherwise, the assumptions have it
		text += paragraph(c.Lease)
	}
	if c.RealTime != "" {
		text += paragraph(i18n.Sprintf("The lock is judged only in real time, because %s.", c.RealTime))
	}
	return text
}

// violationsText shows the worst violation, next to the advice. Before it, it names or shows the others.
func violationsText(lock userlock.Lock, c conclusion.Conclusion, show detail) (text string) {
	shown := c.Violations
	if len(shown) > 1 && !show.steps {
		var others []string
		for _, f := range shown[1:] {
			others = append(others, i18n.Sprintf("%s (consequence: %s)", f.Invariant, conclusion.ConsequenceOf(f).Word()))
		}
		text = paragraph(i18n.Sprintf("The worst violation follows. Other broken promises: %s.", strings.Join(others, ", ")))
		shown = shown[:1]
	}
	for _, f := range slices.Backward(shown) {
		text += "\n" + violationText(lock, c, f)
	}
	return text
}

// paragraph returns a text after an empty line.
func paragraph(text string) string { return "\n" + text + "\n" }

func consequenceOf(f findings.Finding) string {
	return i18n.Sprintf("Consequence: %s.", conclusion.ConsequenceOf(f).Word())
}

// violationText shows a run that breaks a promise, its consequence, and how to repeat it.
func violationText(lock userlock.Lock, c conclusion.Conclusion, f findings.Finding) string {
	text := runBlock(strings.TrimRight(f.Story, "\n") + "\n" + consequenceOf(f) + "\n")
	if remark := conclusion.Remark(f); remark != "" {
		text += paragraph(remark)
	}
	text += "\n" + markdown.Fence("text", commands.Fold(markdown.Width-4, i18n.Text("Again: "), replayLockCommand(lock, c, f))+"\n")
	if f.OnServer && lock.Program == "" {
		text += paragraph(i18n.Text("This happened on your server, so use the same REDIS_URL to repeat it."))
	}
	return text
}

// skippedSteps says that steps are missing. A program in another language cannot end the process of the judge.
func skippedSteps(lock userlock.Lock, c conclusion.Conclusion) string {
	if lock.Program != "" || c.Reason != "" {
		return i18n.Text("The judge skipped the remaining steps.")
	}
	return i18n.Text("The judge skipped the remaining steps because the lock ends the process.")
}

// replayLockCommand returns the command that repeats the run of a finding. If that is neither a race nor a schedule, a
// violation is repeated by judging the lock again, and other findings have no command.
func replayLockCommand(lock userlock.Lock, c conclusion.Conclusion, f findings.Finding) string {
	switch {
	case f.Replay() == "" && f.Verdict == verdict.Broken:
		return commands.Make("judge", c.Argument)
	case f.Replay() == "":
		return ""
	}
	promises := ""
	hasOwnPromises := func() bool {
		return len(f.Checked) < len(c.Explorations[0].Checked) || f.Bounds.ExcuseDelays != nil || lock.Bounds.Check != nil
	}
	if f.Bounds != nil && hasOwnPromises() {
		promises = string(f.Invariant)
		if f.Invariant == oracle.Sound { // which every run checks
			promises = commands.List(f.Checked)
		}
	}
	if f.Sequences || f.Race != "" { // a sequence may break another promise first, and a race may have an excuse
		promises = commands.List(lock.Bounds.Check)
	}
	actors := ""
	if f.Bounds != nil {
		actors = actorsArgument(*f.Bounds, f.Replay())
	}
	return commands.Make("replay-lock", c.Argument, f.Replay(), promises, actors)
}
