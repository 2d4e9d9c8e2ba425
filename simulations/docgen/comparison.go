package docgen

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"redislocklab/simulations"
	"redislocklab/simulations/excerpt"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/verdict"
)

// A criterion is a row of the table that compares the stages. A lock meets it if it holds in all of its races.
type criterion struct {
	name  string
	races []string
}

var criteria = []criterion{
	{"Atomic acquisition", []string{"crash-before-expire"}},
	{"Safe release", []string{"misdelete", "gc-pause"}},
	{"Waiting", []string{"handoff", "wait-budget", "holder-crash"}},
	{"Renewal", []string{"overrun"}},
}

// limits are the races of no criterion, and what a lock that breaks in them does not withstand.
var limits = []struct{ race, limit string }{
	{"lost-reply", "lost reply"},
	{"resent", "resent command"},
	{"partition", "network partition"},
	{"dead-connection", "dead connection"},
	{"stop-the-world", "long pause"},
	{"failover", "failover"},
}

// steps says for each stage what it adds to the previous one, and what it is suitable for.
var steps = map[string]struct{ adds, suitableFor string }{
	"stage1_setnx":       {"one SET with NX and a TTL", "lessons only"},
	"stage2_owner_token": {"an owner token", "lessons only"},
	"stage3_lua":         {"a Lua script for the release", "short work, without waiting"},
	"stage4_blocking":    {"waiting, with a time limit", "short work, with waiting"},
	"stage5_renewal":     {"a watchdog that renews the lease", "long work"},
}

// stageComparison compares the stages: their code is counted, their behaviour is simulated, and their costs are
// those that make bench has saved.
func (g *Generator) stageComparison([]string) (string, error) {
	stages := simulations.Stages()
	readme := "README.md"
	if g.translated {
		readme = inChinese(readme)
	}
	head, code := []string{""}, []string{g.word("Lines of code")}
	for i, stage := range stages {
		lines, err := g.linesOfCode(stage.Name)
		if err != nil {
			return "", err
		}
		head = append(head, fmt.Sprintf("[%s %d](%s/%s)", g.word("stage"), i+1, stage.Name, readme))
		code = append(code, fmt.Sprint(lines))
	}
	rows := [][]string{
		head,
		g.cells("Adds", func(stage locks.Subject) string { return g.word(steps[stage.Name].adds) }),
		g.cells("Suitable for", func(stage locks.Subject) string { return g.word(steps[stage.Name].suitableFor) }),
		code,
	}
	for _, c := range criteria {
		rows = append(rows, g.cells(c.name, func(stage locks.Subject) string { return g.meets(stage, c.races) }))
	}
	costs, err := g.costsOfStages()
	rows = append(rows, costs, g.cells("Known limits", g.limitsOf))
	return markdownTable(rows), err
}

// cells returns a row with a cell for each stage.
func (g *Generator) cells(name string, cell func(stage locks.Subject) string) []string {
	row := []string{g.word(name)}
	for _, stage := range simulations.Stages() {
		row = append(row, cell(stage))
	}
	return row
}

// meets returns whether a lock holds in all of the races.
func (g *Generator) meets(stage locks.Subject, races []string) string {
	for _, race := range races {
		switch g.verdict(race, stage) {
		case verdict.Broken:
			return broken
		case verdict.NotOffered:
			return g.word("no")
		}
	}
	return holds
}

func (g *Generator) limitsOf(stage locks.Subject) string {
	var all []string
	for _, l := range limits {
		if g.verdict(l.race, stage) == verdict.Broken {
			all = append(all, g.word(l.limit))
		}
	}
	return strings.Join(all, g.word(", "))
}

func (g *Generator) verdict(race string, lock locks.Subject) verdict.Verdict {
	scenario, err := simulations.FindScenario(race, simulations.Scenarios())
	if err != nil {
		g.T.Fatal(err)
	}
	return simulations.Play(g.T, scenario, lock).Verdict
}

// linesOfCode counts the lines of a folder in Go and Lua, without comments, empty lines and tests.
func (g *Generator) linesOfCode(folder string) (count int, err error) {
	files, _ := filepath.Glob(filepath.Join(g.Root, folder, "*.*"))
	for _, file := range files {
		if strings.HasSuffix(file, "_test.go") || !slices.Contains([]string{".go", ".lua"}, filepath.Ext(file)) {
			continue
		}
		lines, err := excerpt.Source(g.Root, folder+"/"+filepath.Base(file))
		if err != nil {
			return 0, err
		}
		for _, line := range lines {
			if strings.TrimSpace(line) != "" {
				count++
			}
		}
	}
	return count, nil
}

// costsOfStages returns a row with the relative times of a free lock, from the page about performance.
func (g *Generator) costsOfStages() ([]string, error) {
	const page = "simulations/docs/performance.md"
	text, err := os.ReadFile(filepath.Join(g.Root, filepath.FromSlash(page)))
	if err != nil {
		return nil, err
	}
	_, table, _ := strings.Cut(string(text), "<!-- measured alone -->")
	table, _, _ = strings.Cut(table, "<!-- end -->")
	row := []string{g.word("Cost")}
	for i := range simulations.Stages() {
		_, after, found := strings.Cut(table, fmt.Sprintf("\n| stage%d | ", i+1))
		if !found {
			return nil, fmt.Errorf("%s has no time of stage%d", page, i+1)
		}
		cost, _, _ := strings.Cut(after, " |")
		row = append(row, cost)
	}
	return row, nil
}

// markdownTable returns a table; its first row is the head.
func markdownTable(rows [][]string) string {
	text := ""
	for i, row := range rows {
		text += "| " + strings.Join(row, " | ") + " |\n"
		if i == 0 {
			text += strings.Repeat("|---", len(row)) + "|\n"
		}
	}
	return text
}
