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
	"redislocklab/simulations/drawing"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/markdown"
	"redislocklab/simulations/report"
	"redislocklab/simulations/translate"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/world"
)

// race shows a race on a lock as a picture.
func (g *Generator) race(args []string) (string, error) {
	play := g.Play
	if args[1] == sleeper.Name {
		play = g.playOnSleeper
	}
	run, err := play(args[0], args[1])
	if err != nil {
		return "", err
	}
	return g.Picture(run, runAsText(run))
}

// timeline shows a race on a lock as text.
func (g *Generator) timeline(args []string) (string, error) {
	run, err := g.Play(args[0], args[1])
	return runAsText(run), err
}

func runAsText(run report.Run) string {
	heading := fmt.Sprintf("%s%*s", run.Name(), markdown.Width-4-drawing.Width(run.Name()), run.Verdict)
	return markdown.Fence("text", fmt.Sprintf("%s\n\n%s", heading, run))
}

// brokenRaces lists the races that break a lock, and those that do not fit it.
func (g *Generator) brokenRaces(args []string) (string, error) {
	lock := args[0]
	races := map[verdict.Verdict][]string{}
	for _, scenario := range simulations.Scenarios() {
		run, err := g.Play(scenario.Name, lock)
		if err != nil {
			return "", err
		}
		races[run.Verdict] = append(races[run.Verdict], scenario.Name)
	}
	text := ""
	for _, v := range []verdict.Verdict{verdict.Broken, verdict.NotOffered} {
		if names := races[v]; names != nil {
			list := strings.TrimSpace(drawing.Fill(markdown.Width-12, strings.Join(names, ", ")))
			text += fmt.Sprintf("%-7s %s\n", v, strings.ReplaceAll(list, "\n", "\n        "))
		}
	}
	first := races[verdict.Broken][0]
	return markdown.Fence("text", text+"\n"+commands.Make("race", first, commands.Stage(lock))+"\n"), nil
}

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

// promises lists the promises that the races judge.
func promises([]string) (text string, err error) {
	format := "- `%s`: %s\n"
	if translate.Chinese() {
		format = "- `%s`：%s\n"
	}
	for _, invariant := range judge.Invariants() {
		text += fmt.Sprintf(format, invariant, translate.Text(invariant.Meaning()))
	}
	return text, nil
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
