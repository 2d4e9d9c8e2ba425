package docgen

import (
	"cmp"
	"slices"

	"redislocklab/simulations"
	"redislocklab/simulations/articles"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/commands"
	"redislocklab/simulations/internal/course"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/world"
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
	summaryColumn = column{i18n.Mark("what happens"), func(race world.Scenario) string { return course.Races[race.Name].Summary }}
	costColumn    = column{i18n.Mark("cost of a failure"), func(race world.Scenario) string { return course.Races[race.Name].Cost }}
	whatColumn    = column{i18n.Mark("what happens"), func(race world.Scenario) string { return race.What }}
	promiseColumn = column{i18n.Mark("promise"), func(race world.Scenario) string { return string(race.About) }}
)

// stageVerdicts is a table of the races on the five stages.
func (g *Generator) stageVerdicts([]string) (string, error) {
	rows := g.verdicts(symbol, simulations.Scenarios(), simulations.Stages(), summaryColumn, costColumn)
	head := rows[0]
	copy(head[len(head)-len(stageHeads()):], stageHeads())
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

// articleVerdicts is a table of the races in which at least one lock of the articles holds.
func (g *Generator) articleVerdicts([]string) (string, error) {
	all := g.verdicts(symbol, simulations.Scenarios(), articles.Subjects())
	head := all[0]
	for i, name := range head[1:] {
		head[i+1] = "`" + name + "`"
	}
	rows := slices.DeleteFunc(all[1:], func(row []string) bool { return !slices.Contains(row, holds) })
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
