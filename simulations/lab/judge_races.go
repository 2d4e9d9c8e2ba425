package lab

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/races"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
)

// raceTable compares the verdicts of the races with those of two stages. It omits the races that need a method
// that the lock does not have.
func raceTable(lock userlock.Lock, c userlock.Conclusion) string {
	text := i18n.Text("| race | promise | this lock | stage 3 | stage 5 |")
	switch {
	case c.ServerRaces != nil && lock.Program != "":
		text += " " + i18n.Text("in real time") + " |"
	case c.ServerRaces != nil:
		text += " " + i18n.Text("on your server") + " |"
	}
	text += "\n|---|---|---|---|---|\n"
	hasUncounted := false
	result := func(f userlock.Finding) string {
		if c.Counts(f) {
			return resultWord(f)
		}
		hasUncounted = true
		return resultWord(f) + "*"
	}
	ranOnServer := func(race string) bool {
		return slices.ContainsFunc(c.ServerRaces, func(f userlock.Finding) bool { return f.Race == race && f.Verdict != verdict.NotOffered })
	}
	for _, f := range c.Races {
		race, _ := races.Find(f.Race)
		if race.Further() || f.Verdict == verdict.NotOffered && !ranOnServer(f.Race) {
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
		text += paragraph(i18n.Text("`*` The lock does not promise to hold here. This does not affect the verdict."))
	}
	text += otherViolations(c)
	for _, reason := range c.OtherReasons() {
		text += paragraph(i18n.Sprintf("Some races are not judged: %s.", reason))
	}
	return text
}

// resultWord returns the verdict of a step, also if the process has ended during it.
func resultWord(f userlock.Finding) string {
	if f.Verdict == "" {
		return i18n.Text("ended")
	}
	return f.Verdict.Word()
}

// everydayTable lists the races beyond those of the course. If one ran in the simulation and on a server, it shows the worse
// result.
func everydayTable(c userlock.Conclusion, result func(userlock.Finding) string) (text string) {
	all := slices.Concat(c.Races, c.ServerRaces)
	for _, race := range append(races.All(), races.FixedSequences()...) {
		var shown *userlock.Finding
		for i, f := range all {
			if race.Further() && f.Race == race.Name && f.Verdict != verdict.NotOffered && (shown == nil || shown.Verdict != verdict.Broken) {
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
func otherViolations(c userlock.Conclusion) (text string) {
	names := map[judge.Invariant][]string{}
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
