package docgen

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"redislocklab/simulations"
	"redislocklab/simulations/articles"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/commands"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/world"
)

// stageVerdicts is a table of the races on a lock without a token, the stages, and the locks beyond them. It has
// symbols, because so many words are wider than a page.
func (g *Generator) stageVerdicts([]string) (string, error) {
	before, err := simulations.FindSubject("article2/setnx-expire", articles.Subjects())
	table := markdownTable(g.verdicts(simulations.Scenarios(), append([]locks.Subject{before}, beyond.Columns()...)))
	return strings.NewReplacer("| holds ", "| "+holds+" ", "| BROKEN ", "| "+broken+" ").Replace(table), err
}

const holds, broken = "✅", "❌"

// beyondVerdicts is a table of the races that no stage can take part in, with an explanation of each.
func (g *Generator) beyondVerdicts([]string) (string, error) {
	races := beyond.Scenarios()
	return markdownTable(g.withPromises(races, g.verdicts(races, beyond.Subjects()[:2]))) + "\n" + markdownTable(g.describe(races)), nil
}

func (g *Generator) articleVerdicts([]string) (string, error) {
	races := simulations.Scenarios()
	rows := g.verdicts(races, articles.Subjects())
	for i, name := range rows[0][1:] {
		rows[0][i+1] = "`" + name + "`" // "owner" alone would be translated
	}
	return markdownTable(g.withPromises(races, rows)), nil
}

// races is a table of what happens in each race, and of the promise that it tests.
func (g *Generator) races([]string) (string, error) {
	races := simulations.Scenarios()
	return markdownTable(g.withPromises(races, g.describe(races))), nil
}

// verdicts returns a row for each race and a column for each lock, whose name STAGE accepts.
func (g *Generator) verdicts(races []world.Scenario, subjects []locks.Subject) [][]string {
	head := []string{g.word("race")}
	for _, s := range subjects {
		head = append(head, commands.Stage(s.Name))
	}
	rows := [][]string{head}
	for _, race := range races {
		row := []string{race.Name}
		for _, s := range subjects {
			row = append(row, string(simulations.Play(g.T, race, s).Verdict))
		}
		rows = append(rows, row)
	}
	return rows
}

func (g *Generator) describe(races []world.Scenario) [][]string {
	rows := [][]string{{g.word("race"), g.word("what happens")}}
	for _, race := range races {
		rows = append(rows, []string{race.Name, race.What})
	}
	return rows
}

// withPromises inserts the second column of a table that has a row for each race.
func (g *Generator) withPromises(races []world.Scenario, rows [][]string) [][]string {
	rows[0] = slices.Insert(rows[0], 1, g.word("promise"))
	for i, race := range races {
		rows[i+1] = slices.Insert(rows[i+1], 1, string(race.About))
	}
	return rows
}

// costs is a table of how many commands each lock sends if nothing goes wrong.
func (g *Generator) costs([]string) (string, error) {
	const ttl = 10 * time.Second
	count := func(s locks.Subject, run func(w *world.World)) int {
		return simulations.Play(g.T, world.Scenario{Story: run}, s).Trace.Commands()
	}
	text := "| lock | commands to acquire it | commands to release it |\n|---|---|---|\n"
	for _, s := range append(beyond.Columns(), articles.Subjects()...) {
		acquire := count(s, func(w *world.World) { w.A.TryLock(ttl) })
		both := count(s, func(w *world.World) { w.A.TryLock(ttl); w.A.Unlock() })
		text += fmt.Sprintf("| %s | %d | %d |\n", s.Name, acquire, both-acquire)
	}
	return text, nil
}
