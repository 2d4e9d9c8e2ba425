package lab

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/races"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
)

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
		race, _ := races.Find(f.Race)
		if race.Further() {
			continue
		}
		if f.Verdict == verdict.NotOffered {
			if !ranOnServer(f.Race) {
				continue
			}
			f.Verdict = "–"
		}
		text += fmt.Sprintf("| %s | %s | %s | %s | %s |", f.Race, race.About, result(f),
			simulations.Expected(f.Race, "stage3"), simulations.Expected(f.Race, "stage5"))
		for _, onServer := range c.ServerRaces {
			if onServer.Race == f.Race {
				text += fmt.Sprintf(" %s |", result(onServer))
			}
		}
		text += "\n"
	}
	text += everydayTable(c, result)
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

// everydayTable lists the races beyond those of the course. If one ran in the simulation and on a server, it shows the worse
// result.
func everydayTable(c userlock.Conclusion, result func(userlock.Finding) string) (text string) {
	all := slices.Concat(c.Races, c.ServerRaces)
	for _, race := range races.All() {
		var shown *userlock.Finding
		for i, f := range all {
			if race.Further() && f.Race == race.Name && f.Verdict != verdict.NotOffered && (shown == nil || shown.Verdict != verdict.Broken) {
				shown = &all[i]
			}
		}
		if shown != nil {
			text += fmt.Sprintf("| %s | %s | %s |\n", race.Name, race.What, result(*shown))
		}
	}
	if text == "" {
		return ""
	}
	return "\n| everyday use | what happens | this lock |\n|---|---|---|\n" + text
}

// otherReasons says why races are not judged, unless the verdict or the list of what was not tested says it.
func otherReasons(c userlock.Conclusion) (text string) {
	var reasons []string
	for _, f := range slices.Concat(c.Races, c.ServerRaces) {
		known := slices.Contains(reasons, f.Reason) || c.Verdict == verdict.NotJudged && f.Reason == c.Reason ||
			slices.ContainsFunc(c.NotTested, func(sentence string) bool { return strings.Contains(sentence, f.Reason) })
		if f.Verdict == verdict.NotJudged && !known {
			reasons = append(reasons, f.Reason)
			text += fmt.Sprintf("\nSome races are not judged: %s.\n", f.Reason)
		}
	}
	return text
}

// otherViolations names the races in which the lock breaks a promise other than the one in their row of the table.
func otherViolations(c userlock.Conclusion) (text string) {
	names := map[judge.Invariant][]string{}
	for _, f := range slices.Concat(c.Races, c.ServerRaces) {
		race, _ := races.Find(f.Race)
		if f.Verdict == verdict.Broken && f.Invariant != race.About && c.Counts(f) && !slices.Contains(names[f.Invariant], f.Race) {
			names[f.Invariant] = append(names[f.Invariant], f.Race)
		}
	}
	for _, promise := range slices.Sorted(maps.Keys(names)) {
		text += fmt.Sprintf("\nThe promise that breaks in %s is %s.\n", strings.Join(names[promise], ", "), promise)
	}
	return text
}
