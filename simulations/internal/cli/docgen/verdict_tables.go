package docgen

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"redislocklab/simulations"
	"redislocklab/simulations/articles"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/check/racespec"
	"redislocklab/simulations/internal/cli/peerverdicts"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/locks"
)

const holds, broken = "✅", "❌"

// symbols stand for the verdicts in most tables, because so many words are wider than a page.
var symbols = map[verdict.Verdict]string{verdict.Holds: holds, verdict.Broken: broken, verdict.NotOffered: "–"}

func symbol(v verdict.Verdict) string { return cmp.Or(symbols[v], v.Word()) }

// A column of a table has a cell for each race. Its texts are messages of i18n.Mark.
type column struct {
	head string
	cell func(race world.Scenario) string
}

var (
	summaryColumn = column{i18n.Mark("what happens"), func(race world.Scenario) string { return racespec.Races[race.Name].Summary }}
	costColumn    = column{i18n.Mark("cost of a failure"), func(race world.Scenario) string { return racespec.Races[race.Name].Cost }}
	whatColumn    = column{i18n.Mark("what happens"), func(race world.Scenario) string { return race.What }}
	promiseColumn = column{i18n.Mark("promise"), func(race world.Scenario) string { return string(race.About) }}
)

// stageVerdicts is a table of the races on the five stages. The verdicts come first, under plain numbers, so that all
// five fit on a phone.
func (g *Generator) stageVerdicts([]string) (string, error) {
	rows := g.verdicts(symbol, simulations.Scenarios(), simulations.Stages(), summaryColumn, costColumn)
	for i, row := range rows {
		rows[i] = slices.Concat(row[:1], row[3:], row[1:3])
	}
	return markdownTable(rows), nil
}

// races is a table of the same races in detail, with the verdicts of the locks beyond the stages.
func (g *Generator) races([]string) (string, error) {
	return markdownTable(g.verdicts(symbol, simulations.Scenarios(), beyond.Subjects(), promiseColumn, whatColumn)), nil
}

// beyondVerdicts is a table of the races that no stage can take part in. It has words, because make beyond prints it.
func (g *Generator) beyondVerdicts([]string) (string, error) {
	return markdownTable(g.verdicts(verdict.Verdict.Word, beyond.Scenarios(), beyond.Subjects()[:2], whatColumn)), nil
}

// articleVerdicts is a table of the races in which at least one lock of the articles passes, and of wait-budget,
// which shows block-budget's bug.
func (g *Generator) articleVerdicts([]string) (string, error) {
	all := g.verdicts(symbol, simulations.Scenarios(), articles.Subjects())
	head := all[0]
	for i, name := range head[1:] {
		head[i+1] = "`" + name + "`"
	}
	rows := slices.DeleteFunc(all[1:], func(row []string) bool {
		return !slices.Contains(row, holds) && row[0] != "wait-budget"
	})
	return markdownTable(append([][]string{head}, rows...)), nil
}

// verdicts returns a row for each race: its name, the given columns, and a column for each lock, whose name STAGE accepts.
func (g *Generator) verdicts(show func(verdict.Verdict) string, races []world.Scenario, subjects []locks.Subject, columns ...column) [][]string {
	head := []string{i18n.Text("race")}
	for _, c := range columns {
		head = append(head, i18n.Lookup(c.head))
	}
	for _, s := range subjects {
		head = append(head, commands.Stage(s.Name))
	}
	rows := [][]string{head}
	for _, race := range races {
		row := []string{race.Name}
		for _, c := range columns {
			row = append(row, i18n.Lookup(c.cell(race)))
		}
		for _, s := range subjects {
			row = append(row, show(simulations.Play(g.T, race, s).Verdict))
		}
		rows = append(rows, row)
	}
	return rows
}

// disagrees marks a cell in which the runs contradict the article.
const disagrees = " †"

// Redisson is not part of this module. Its verdicts are those that make peers has saved in this column, and the tests of
// that module count its commands.
const (
	redissonColumn   = "RLock with watchdog"
	redissonCommands = "3"
)

// article2Comparison is the table at the end of article 2, with the results of runs where a row can be measured.
func (g *Generator) article2Comparison([]string) (string, error) {
	libraries, err := peerverdicts.Read(g.Root)
	if err != nil {
		return "", err
	}
	redisson := libraries.Find(redissonColumn)
	if redisson.Group == "" {
		return "", fmt.Errorf("%s has no lock %q", peerverdicts.File, redissonColumn)
	}
	setnx, lua := g.articleLock("setnx-expire"), g.articleLock("lua-acquire")
	cell := func(lock locks.Subject, races []string) string { return symbols[g.worstVerdict(lock, races)] }
	row := func(name string, races ...string) []string {
		return []string{name, cell(setnx, races), savedCell(redisson, races...), cell(lua, races)}
	}

	release := row(i18n.Text("Release guarantee: `misdelete`, `gc-pause` (stages 2 and 3)"), safeRelease.races...)
	uniqueToken := cell(g.articleLock("try"), safeRelease.races) // the same script; the tests of articles run lua-acquire itself
	release[3] = i18n.Sprintf("%s with a unique token; %s with its demo's constant token", uniqueToken, release[3])

	if release[1] != broken {
		return "", errors.New("the runs no longer contradict article 2: correct the README")
	}
	release[1] += disagrees

	return markdownTable([][]string{
		{"", i18n.Text("SETNX with EXPIRE"), "Redisson", "Lua"},
		{i18n.Text("Complexity (not measured)"), i18n.Text("simple"), i18n.Text("simple, with the library"), i18n.Text("higher: you write the scripts")},
		row(i18n.Text("Atomicity: `crash-before-expire` (stage 1)"), atomicAcquisition.races...),
		row(i18n.Text("Renewal: `overrun` (stage 5)"), renewal.races...),
		release,
		{i18n.Text("Performance: commands to acquire and release"), fmt.Sprint(g.roundTrips(setnx)), redissonCommands, fmt.Sprint(g.roundTrips(lua))},
		{i18n.Text("Dependencies (not measured)"), i18n.Text("a Redis client"), i18n.Text("Redisson, in Java"), i18n.Text("a Redis client")},
		{
			i18n.Text("Suitable for (our conclusion)"), i18n.Text("learning only") + disagrees,
			i18n.Text("long work, with waiting (stage 5)"), i18n.Text("short work, without waiting (stage 3)"),
		},
		row(i18n.Text("Error handling: `lost-reply` (stage 4)"), "lost-reply"),
	}), nil
}

func (g *Generator) articleLock(name string) locks.Subject {
	lock, err := simulations.FindSubject(name, articles.Subjects())
	if err != nil {
		g.T.Fatal(err)
	}
	return lock
}

// libraryVerdicts is a table of the races on other libraries, as make peers has saved them. The argument names their group.
func (g *Generator) libraryVerdicts(args []string) (string, error) {
	libraries, err := peerverdicts.Read(g.Root)
	if err != nil {
		return "", err
	}
	libraries = slices.DeleteFunc(libraries, func(lock peerverdicts.Lock) bool { return lock.Group != args[0] })
	if len(libraries) == 0 {
		return "", fmt.Errorf("%s has no group %q", peerverdicts.File, args[0])
	}
	head := []string{i18n.Text("race")}
	for _, lock := range libraries {
		head = append(head, i18n.Lookup(lock.Name))
	}
	rows := [][]string{head}
	for _, race := range simulations.Scenarios() {
		row := []string{race.Name}
		for _, lock := range libraries {
			row = append(row, savedCell(lock, race.Name))
		}
		rows = append(rows, row)
	}
	return markdownTable(rows), nil
}

// savedCell shows the worst verdict of a library in some races.
func savedCell(lock peerverdicts.Lock, races ...string) string {
	has := func(v verdict.Verdict) bool {
		return slices.ContainsFunc(races, func(race string) bool { return lock.Races[race] == v })
	}
	switch {
	case has(verdict.Broken):
		return broken
	case has(""):
		return i18n.Text("not measured")
	case has(verdict.NotOffered):
		return symbol(verdict.NotOffered)
	case slices.Contains(races, "overrun") && !lock.Renews: // a plain mark would suggest that the work can go on
		return i18n.Text("cancels the work")
	}
	return holds
}
