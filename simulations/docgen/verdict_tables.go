package docgen

import (
	"cmp"
	"slices"

	"redislocklab/simulations"
	"redislocklab/simulations/articles"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/commands"
	"redislocklab/simulations/internal/course"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/world"
)

const holds, broken = "✅", "❌"

var symbols = map[verdict.Verdict]string{verdict.Holds: holds, verdict.Broken: broken, verdict.NotOffered: "–"}

// withSymbols returns a table with symbols for the verdicts, because so many words are wider than a page.
func withSymbols(rows [][]string) string {
	for _, row := range rows {
		for i, cell := range row {
			row[i] = cmp.Or(symbols[verdict.Verdict(cell)], cell)
		}
	}
	return markdownTable(rows)
}

// A column of a table has a cell for each race.
type column struct {
	head string
	cell func(race world.Scenario) string
}

var (
	summaryColumn = column{"what happens", func(race world.Scenario) string { return course.Races[race.Name].Summary }}
	costColumn    = column{"cost of a failure", func(race world.Scenario) string { return course.Races[race.Name].Cost }}
	whatColumn    = column{"what happens", func(race world.Scenario) string { return race.What }}
	promiseColumn = column{"promise", func(race world.Scenario) string { return string(race.About) }}
)

// stageVerdicts is a table of the races on the five stages.
func (g *Generator) stageVerdicts([]string) (string, error) {
	return withSymbols(g.verdicts(simulations.Scenarios(), simulations.Stages(), summaryColumn, costColumn)), nil
}

// races is a table of the same races in detail, with the verdicts of the locks beyond the stages.
func (g *Generator) races([]string) (string, error) {
	return withSymbols(g.verdicts(simulations.Scenarios(), beyond.Subjects(), promiseColumn, whatColumn)), nil
}

// beyondVerdicts is a table of the races that no stage can take part in. It has words, because make beyond prints it.
func (g *Generator) beyondVerdicts([]string) (string, error) {
	return markdownTable(g.verdicts(beyond.Scenarios(), beyond.Subjects()[:2], whatColumn)), nil
}

// articleVerdicts is a table of the races in which at least one lock of the articles holds.
func (g *Generator) articleVerdicts([]string) (string, error) {
	all := g.verdicts(simulations.Scenarios(), articles.Subjects())
	head := all[0]
	for i, name := range head[1:] {
		head[i+1] = "`" + name + "`" // "owner" alone would be translated
	}
	rows := slices.DeleteFunc(all[1:], func(row []string) bool { return !slices.Contains(row, string(verdict.Holds)) })
	return withSymbols(append([][]string{head}, rows...)), nil
}

// verdicts returns a row for each race: its name, the given columns, and a column for each lock, whose name STAGE accepts.
func (g *Generator) verdicts(races []world.Scenario, subjects []locks.Subject, columns ...column) [][]string {
	head := []string{g.word("race")}
	for _, c := range columns {
		head = append(head, g.word(c.head))
	}
	for _, s := range subjects {
		head = append(head, commands.Stage(s.Name))
	}
	rows := [][]string{head}
	for _, race := range races {
		row := []string{race.Name}
		for _, c := range columns {
			row = append(row, g.word(c.cell(race)))
		}
		for _, s := range subjects {
			row = append(row, string(simulations.Play(g.T, race, s).Verdict))
		}
		rows = append(rows, row)
	}
	return rows
}
