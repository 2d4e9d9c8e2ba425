package lab

import (
	"cmp"
	"slices"
	"strings"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/check/shopcheck"
	"redislocklab/simulations/internal/course/workshop"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/internal/ui/markdown"
)

// exerciseKind has all that differs between the output for a lock and that for a handler of the shop.
type exerciseKind struct {
	printed, untouched, done string // messages of make exercise
	fails, asGood            string // messages of make compare

	line    func(workshop.Exercise, findings.Finding) string                  // of a check, in the list
	run     func(workshop.Exercise, findings.Judged, markdown.Colours) []part // that decides
	remarks func(*Lab, workshop.Exercise, findings.Judged) string             // on what was not tried, and on the cost
}

var lockExercise = exerciseKind{
	printed:   i18n.Mark("Your lock printed this during the run:"),
	untouched: i18n.Mark("This is expected, because you haven't changed the lock yet. Start at the TODO in %s, line %d."),
	done:      i18n.Mark("Done. The lock passes within these bounds; larger ones were not tried."),
	fails:     i18n.Mark("Your lock does not pass the exercise yet: `%s` shows why."),
	asGood:    i18n.Mark("Your lock is as good as the answer: no race shows a difference."),
	line:      checkLine,
	run:       violation,
	remarks:   (*Lab).lockRemarks,
}

var handlerExercise = exerciseKind{
	printed:   i18n.Mark("Your handler printed this during the run:"),
	untouched: i18n.Mark("This is expected, because you haven't changed the handler yet. Use this run to find the cause in %s, from line %d."),
	done:      i18n.Mark("Done. The data stays correct in these situations. For their bounds, run `go doc ./simulations/internal/check/shopcheck`."),
	fails:     i18n.Mark("Your handler does not pass the exercise yet: `%s` shows why."),
	asGood:    i18n.Mark("Your handler passes the same checks as the answer."),
	line:      situationLine,
	run:       sales,
	remarks:   (*Lab).handlerRemarks,
}

func kindOf(e workshop.Exercise) exerciseKind {
	if e.IsHandler() {
		return handlerExercise
	}
	return lockExercise
}

// checkLine names a race, an exploration or a group of rules, with its verdict.
func checkLine(e workshop.Exercise, f findings.Finding) string {
	result, check := f.Verdict.Word(), checkName(e, f)
	switch {
	case f.Verdict == "":
		result = i18n.Text("ended")
	case f.Verdict != verdict.Holds:
	case f.Rules > 1:
		check = i18n.Sprintf("%s, %d rules", check, f.Rules)
	case f.Schedules > 0:
		const newLine = "\n        "
		check += newLine + i18n.Sprintf("%s schedules; each keeps these promises:", drawing.Thousands(f.Schedules)) + newLine + list(f.Checked)
		if f.Bounds != nil && f.Bounds.OrphanExcuse != oracle.NoExcuse && slices.Contains(f.Checked, oracle.NoOrphan) {
			check += newLine + noOrphanMeans()
		}
	}
	return drawing.Pad(7, result) + " " + check + "\n"
}

// checkName returns the step of a finding in the language of the output.
func checkName(e workshop.Exercise, f findings.Finding) string {
	if f.Race != "" || e.IsHandler() { // the reader types these names
		return f.Step
	}
	if f.Bounds != nil && f.Bounds.Faults == 0 && f.Verdict == verdict.Broken && f.HasEvent(trace.Lost) {
		return i18n.Text("an interleaving in which a paused command times out") // its bounds say "no fault"
	}
	return f.Title()
}

// lockRemarks says what a solved exercise has not shown, and what its lock costs.
func (l *Lab) lockRemarks(e workshop.Exercise, j findings.Judged) (text string) {
	if !j.Done() {
		return ""
	}
	if !slices.ContainsFunc(e.Orders, func(b explorer.Bounds) bool { return b.Expiries >= 0 }) {
		stage := commands.Stage(cmp.Or(e.Answer, e.From))
		untried := i18n.Text("a lease that expires while its holder is slow")
		if e.Race == "misdelete" { // that race has a slow holder
			untried = i18n.Text("a pause inside Unlock, during which the lease expires")
		}
		text += i18n.Sprintf("Not tried: %s. In that case, stage %s's lock still breaks (`%s`). A later stage fixes this.",
			untried, stage, commands.Make("explore", stage)) + "\n\n"
	}
	for _, f := range j.Findings {
		if f.Race != e.Race || e.Answer == "" {
			continue
		}
		answer, err := l.playRace(e.Race, e.Answer)
		if err == nil && f.Commands > answer.Trace.Commands() {
			text += i18n.Sprintf("In %s, your lock sends %d commands, and %s sends %d.", e.Race, f.Commands, e.Answer, answer.Trace.Commands()) + "\n\n"
		}
	}
	return text
}

// situationLine names a situation, with its verdict.
func situationLine(e workshop.Exercise, f findings.Finding) string {
	shop, _ := shopcheck.ExerciseIn(e.Folder)
	situation, err := shop.FindSituation(f.Step)
	if err != nil { // the handler was refused before the first one
		return ""
	}
	result, runs := f.Verdict.Word(), ""
	switch f.Verdict {
	case verdict.Holds:
		runs = countSchedules(f.Schedules)
	case verdict.NotJudged, "":
		result = i18n.Text("ended")
	}
	line := drawing.Pad(8, result) + drawing.Pad(13, f.Step) + drawing.Pad(41, i18n.Lookup(situation.Title)) + runs
	return strings.TrimRight(line, " ") + "\n"
}

// handlerRemarks says what the situations of an exercise leave out.
func (*Lab) handlerRemarks(e workshop.Exercise, _ findings.Judged) string {
	shop, _ := shopcheck.ExerciseIn(e.Folder)
	if shop.Own != nil {
		return i18n.Lookup(shop.Own.Untried) + "\n\n"
	}
	if shop.Guarded {
		return i18n.Text("Not tried: a Redis failover, and database errors before a commit.") + "\n\n"
	}
	all := shopcheck.Exercises()
	first := slices.IndexFunc(all, func(e shopcheck.Exercise) bool { return e.Guarded })
	return i18n.Sprintf("Not tried: a pause that outlasts the lease. Exercise %d adds it.", all[first].Number) + "\n\n"
}

// taught returns the paragraph with which a solved exercise ends, or "" if its lesson goes on instead.
func taught(e workshop.Exercise) string {
	shop, _ := shopcheck.ExerciseIn(e.Folder)
	if shop.Taught == "" {
		return ""
	}
	return i18n.Lookup(shop.Taught) + "\n\n"
}
