package lab

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/internal/ui/markdown"
)

// stepsText has the results of the steps that the user has asked for, and says how to see the others.
func stepsText(lock userlock.Lock, c conclusion.Conclusion, show detail) (text string) {
	if show.steps {
		if c.Races != nil {
			text = "\n" + raceTable(lock, c) + "\n"
		}
		text += explorations(c) + sequencesText(c)
	}
	notKept := ""
	switch {
	case c.Rules == nil:
	case slices.ContainsFunc(c.Races, func(f findings.Finding) bool { return f.Verdict == verdict.NotJudged }):
		// Most rules are not judged either.
	case show.steps || show.rules:
		text += "\n" + rulesText(c.Rules, show.rules)
	case c.Verdict == verdict.Holds:
		notKept = rulesNotKept(c.Rules)
	}
	if !show.steps {
		text += paragraph(moreResults(c))
	}
	return text + notKept
}

// moreResults refers to the tables. The verdict holds must not suggest that the lock holds in every race.
func moreResults(c conclusion.Conclusion) string {
	unpromised := map[string]bool{}
	for _, f := range slices.Concat(c.Races, c.ServerRaces) {
		if !c.Counts(f) {
			unpromised[f.Race] = true
		}
	}
	if c.Verdict != verdict.Holds || len(unpromised) == 0 {
		return i18n.Text("SHOW=all shows the result of each race and rule.")
	}
	return i18n.Sprintf("The lock keeps the promises that were tested, but they do not cover %d of the races, where it gives no protection. SHOW=all shows each race and rule.", len(unpromised))
}

// sequencesText has the result of the sequences of calls.
func sequencesText(c conclusion.Conclusion) string {
	lines := ""
	for _, f := range c.Sequences {
		switch f.Verdict {
		case verdict.Broken:
			lines += verdictColumn(f.Verdict) + string(f.Invariant) + "\n"
		case verdict.Holds, verdict.Stopped:
			lines += verdictColumn(f.Verdict) + i18n.Sprintf("%s sequences of up to %d steps", drawing.Thousands(f.Schedules), f.Length) + "\n"
		default:
			lines += resultWord(f) + "\n"
		}
	}
	if lines == "" {
		return ""
	}
	return paragraph(i18n.Text("Sequences of calls:")) + "\n" + markdown.Fence("text", lines)
}

// explorations says which promises hold in every interleaving.
func explorations(c conclusion.Conclusion) (text string) {
	bounds, lines := "", ""
	for i, f := range c.Explorations {
		if bounds != f.Bounds.String() {
			bounds = f.Bounds.String()
			text += paragraph(i18n.Sprintf("%s:", f.Bounds.Heading())) + "\n"
		}
		checked, count := promiseNames(f, f.Checked...), countSchedules(f.Schedules)
		switch f.Verdict {
		case verdict.Broken:
			line := i18n.Sprintf("BROKEN  %s, after %s", promiseNames(f, f.Invariant), count)
			if f.Schedules == 0 { // the checks before the exploration have found it
				line = verdictColumn(f.Verdict) + promiseNames(f, f.Invariant)
			}
			lines += line + "\n"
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
func promiseNames(f findings.Finding, promises ...oracle.Invariant) string {
	names := oracle.Names(promises)
	for i, promise := range promises {
		if slices.Contains(f.Bounds.ExcuseDelays, promise) {
			names[i] = i18n.Sprintf("%s (apart from delays)", promise)
		} else if promise == oracle.NoOrphan && f.Bounds.OrphanExcuse == oracle.AfterFailedTryLock {
			names[i] = i18n.Text("no-orphan (except lost replies and TryLock errors)")
		} else if promise == oracle.NoOrphan && f.Bounds.OrphanExcuse == oracle.AfterLostReply {
			names[i] = i18n.Text("no-orphan (except lost replies)")
		}
	}
	return strings.Join(names, ", ")
}

// rulesText lists the general rules that the lock breaks. The conventions of this project take one line, or a list
// as well if all is set.
func rulesText(rules []findings.Finding, all bool) string {
	general, conventions := groupRules(rules)
	text := i18n.Sprintf("General rules: %s.", general.counts())
	if general.list != "" {
		text += "\n\n" + strings.TrimSpace(general.list)
	}
	if conventions == (ruleGroup{}) { // they do not apply to other languages
		return text + "\n"
	}
	if conventions.list != "" && !all {
		return text + "\n" + paragraph(i18n.Sprintf("Conventions of this project: %s (RULES=all lists them).", conventions.counts()))
	}
	text += "\n" + paragraph(i18n.Sprintf("Conventions of this project: %s.", conventions.counts()))
	if conventions.list != "" {
		text += "\n" + conventions.list
	}
	return text
}

// rulesNotKept names the general rules that a lock that holds does not keep; "" if it keeps all.
func rulesNotKept(rules []findings.Finding) (text string) {
	shared := ""
	for _, f := range rules {
		switch {
		case f.Convention || f.Verdict != verdict.Broken:
		case f.Cause == cause.TryLockWaits: // the assumptions say so
		case f.Cause.IsRefusalAsError(): // the advice says so
		case f.Cause == cause.Reentrant:
			shared = paragraph(i18n.Text("Goroutines must not share a lock object, which is normal for a reentrant lock."))
		case f.SharesObject:
			shared = paragraph(i18n.Text("Goroutines must not share a lock object."))
		default:
			text += paragraph(i18n.Sprintf("The lock does not keep this rule, but that does not affect the verdict: %s", f.Rule))
		}
	}
	return shared + text
}

func groupRules(rules []findings.Finding) (general, conventions ruleGroup) {
	for _, f := range rules {
		if f.Convention {
			conventions.add(f)
		} else {
			general.add(f)
		}
	}
	return general, conventions
}

// ruleGroup counts the results of some rules, and lists those that do not hold.
type ruleGroup struct {
	kept, broken, notJudged int
	list                    string
}

func (g *ruleGroup) add(f findings.Finding) {
	switch f.Verdict {
	case verdict.Holds:
		g.kept++
	case verdict.NotOffered:
	case verdict.NotJudged:
		g.notJudged++
		g.list += "- " + i18n.Sprintf("Not judged: %s (%s)", f.Rule, f.Reason) + "\n"
	default:
		g.broken++
		failure := strings.ReplaceAll(f.Failure(), "\n", " ")
		switch {
		case i18n.Chinese(): // the translated failure does not name the call
			failure = i18n.Sprintf("%s (%s)", f.Rule, failure)
		case f.Asked == "": // the lock has ended the test of the rule
			failure = f.Rule + " " + failure
		}
		g.list += "- " + i18n.Capitalize(failure) + "\n"
		if f.Transcript != "" {
			g.list += markdown.FoldCode(markdown.Fence("text", f.Transcript))
		}
	}
}

func (g *ruleGroup) counts() string {
	text := i18n.Sprintf("%d kept", g.kept)
	if g.broken > 0 {
		text = i18n.Sprintf("%s, %d not kept", text, g.broken)
	}
	if g.notJudged > 0 {
		text = i18n.Sprintf("%s, %d not judged", text, g.notJudged)
	}
	return text
}

// raceTable compares the verdicts of the races with those of two stages. It omits the races that need a method
// that the lock does not have.
func raceTable(lock userlock.Lock, c conclusion.Conclusion) string {
	text := i18n.Text("| race | promise | this lock | stage 3 | stage 5 |")
	switch {
	case c.ServerRaces != nil && lock.Program != "":
		text += " " + i18n.Text("in real time") + " |"
	case c.ServerRaces != nil:
		text += " " + i18n.Text("on your server") + " |"
	}
	text += "\n|---|---|---|---|---|\n"
	hasUncounted := false
	result := func(f findings.Finding) string {
		if c.Counts(f) {
			return resultWord(f)
		}
		hasUncounted = true
		return resultWord(f) + "*"
	}
	ranOnServer := func(race string) bool {
		return slices.ContainsFunc(c.ServerRaces, func(f findings.Finding) bool { return f.Race == race && f.Verdict != verdict.NotOffered })
	}
	for _, f := range c.Races {
		race, _ := races.Find(f.Race)
		ranNowhere := f.Verdict == verdict.NotOffered && !ranOnServer(f.Race)
		if race.Further() || ranNowhere {
			continue
		}
		text += fmt.Sprintf("| %s | %s | %s | %s | %s |", f.Race, race.About, result(f),
			simulations.Expected(f.Race, "stage3").Word(), simulations.Expected(f.Race, "stage5").Word())
		for _, onServer := range c.ServerRaces {
			if onServer.Race == f.Race {
				text += fmt.Sprintf(" %s |", result(onServer))
			}
		}
		text += "\n"
	}
	text += everydayTable(c, result)
	switch {
	case hasUncounted && lock.Bounds.Check != nil:
		text += paragraph(i18n.Text("`*` PROMISES does not include this, so it does not affect the verdict."))
	case hasUncounted:
		text += paragraph(i18n.Text("`*` The lock does not promise to pass this race, so it does not affect the verdict."))
	}
	text += otherViolations(c)
	for _, reason := range c.OtherReasons() {
		text += paragraph(i18n.Sprintf("Some races were not judged: %s.", reason))
	}
	return text
}

// resultWord returns the verdict of a step, also if the process has ended during it.
func resultWord(f findings.Finding) string {
	if f.Verdict == "" {
		return i18n.Text("ended")
	}
	return f.Verdict.Word()
}

// everydayTable lists the races beyond those of the course. If one ran in the simulation and on a server, it shows the worse
// result.
func everydayTable(c conclusion.Conclusion, result func(findings.Finding) string) (text string) {
	all := slices.Concat(c.Races, c.ServerRaces)
	for _, race := range append(races.All(), races.FixedSequences()...) {
		var shown *findings.Finding
		for i, f := range all {
			showsBroken := shown != nil && shown.Verdict == verdict.Broken
			if race.Further() && f.Race == race.Name && f.Verdict != verdict.NotOffered && !showsBroken {
				shown = &all[i]
			}
		}
		if shown != nil {
			text += fmt.Sprintf("| %s | %s | %s |\n", race.Name, i18n.Lookup(race.What), result(*shown))
		}
	}
	if text == "" {
		return ""
	}
	return "\n" + i18n.Text("| everyday use | what happens | this lock |") + "\n|---|---|---|\n" + text
}

// otherViolations names the races in which the lock breaks a promise other than the one in their row of the table.
func otherViolations(c conclusion.Conclusion) (text string) {
	names := map[oracle.Invariant][]string{}
	for _, f := range slices.Concat(c.Races, c.ServerRaces) {
		race, _ := races.Find(f.Race)
		if f.Verdict == verdict.Broken && f.Invariant != race.About && c.Counts(f) && !slices.Contains(names[f.Invariant], f.Race) {
			names[f.Invariant] = append(names[f.Invariant], f.Race)
		}
	}
	for _, promise := range slices.Sorted(maps.Keys(names)) {
		text += paragraph(i18n.Sprintf("The promise that breaks in %s is %s.", strings.Join(names[promise], ", "), promise))
	}
	return text
}
