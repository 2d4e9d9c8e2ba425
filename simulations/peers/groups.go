package peers

import (
	"os/exec"
	"slices"
	"testing"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/drawing"
)

// group is a part of the output, and has a section in docs/measurements.md.
type group struct {
	name     string
	title    string
	columns  []column
	legend   []note // the settings of the columns
	about    string // what else the reader has to know about the table
	findings []finding
	features features
}

// groups returns what make peers prints.
func groups() []group {
	return []group{
		{"go", i18n.Mark("Libraries in Go"), columns(), goLegend, aboutExplorations, goFindings, goFeatures},
		{"languages", i18n.Mark("Libraries in other languages"), programColumns(), programLegend, aboutPrograms, programFindings, programFeatures},
	}
}

// output has the results of a group.
type output struct {
	group   group
	results map[string][]result
	text    string // all tables with their explanations
}

// runGroups runs every race on every library.
func runGroups(t *testing.T) (outputs []output) {
	var all []column
	groups := groups()
	for _, g := range groups {
		all = append(all, g.columns...)
	}
	results, from := runAll(t, all, everything), 0
	for _, g := range groups {
		own := map[string][]result{}
		for race, r := range results {
			own[race] = r[from : from+len(g.columns)]
		}
		from += len(g.columns)
		outputs = append(outputs, output{g, own, g.describe(own)})
	}
	return outputs
}

func (g group) describe(results map[string][]result) string {
	title := func(text string) string { return "\n" + text + "\n\n" }
	return verdictTable(g.columns, results).String() + "\n" + describe(slices.Concat(verdictLegend, notRunReasons(g.columns, results), g.legend)) +
		"\n" + drawing.Fill(80, i18n.Lookup(g.about)) + title(i18n.Text("What the libraries do not promise:")) + describeLimitations(g.columns) +
		title(i18n.Text("Reasons, in the code of the libraries:")) + describe(notesOf(g.findings)) +
		title(i18n.Text("Features:")) + g.features.String()
}

// notRunReasons says why races were not run.
func notRunReasons(columns []column, results map[string][]result) (reasons []note) {
	add := func(reason string) {
		if n := (note{i18n.Mark("not run"), reason}); !slices.Contains(reasons, n) {
			reasons = append(reasons, n)
		}
	}
	for i, c := range columns {
		for _, race := range simulations.Scenarios() {
			if r := results[race.Name][i]; r.race != "" {
				continue
			}
			if c.program != nil && c.program.language.err != nil {
				add(c.program.language.err.Error())
			} else if _, err := exec.LookPath("redis-server"); err != nil {
				add(i18n.Sprintf("this needs %s", "redis-server"))
			} else {
				add(i18n.Text("this machine was too slow for a run in real time: try again"))
			}
		}
	}
	return reasons
}
