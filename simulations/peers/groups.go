package peers

import (
	"os/exec"
	"slices"
	"testing"

	"redislocklab/simulations"
	"redislocklab/simulations/drawing"
	"redislocklab/simulations/translate"
)

// group is a part of the output, and has a section in the page about other libraries.
type group struct {
	name     string
	title    string
	columns  []column
	legend   []note // the settings of the columns
	about    string // what else the reader has to know about the table
	findings []note
	features features
}

// groups returns what make peers prints.
func groups() []group {
	return []group{
		{"go", "Libraries in Go", columns(), goLegend, aboutExplorations, goFindings, goFeatures},
		{"languages", "Libraries in other languages", programColumns(), programLegend, aboutPrograms, programFindings, programFeatures},
	}
}

// output has the results of a group.
type output struct {
	group      group
	verdicts   Table
	text       string // all tables with their explanations
	incomplete bool   // a race was not run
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
		incomplete := len(notRunReasons(g.columns, own)) > 0
		outputs = append(outputs, output{g, verdictTable(g.columns, own), g.describe(own), incomplete})
	}
	return outputs
}

func (g group) describe(results map[string][]result) string {
	title := func(text string) string { return "\n" + translate.Text(text) + "\n\n" }
	return verdictTable(g.columns, results).String() + "\n" + describe(slices.Concat(verdictLegend, notRunReasons(g.columns, results), g.legend)) +
		"\n" + drawing.Fill(80, translate.Text(g.about)) + title("What the libraries do not promise:") + describeLimitations(g.columns) +
		title("Reasons, in the code of the libraries:") + describe(g.findings) +
		title("Features:") + g.features.String()
}

// notRunReasons says why races were not run.
func notRunReasons(columns []column, results map[string][]result) (reasons []note) {
	add := func(reason string) {
		if n := (note{oneLine(notRun), reason}); !slices.Contains(reasons, n) {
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
				add("this needs redis-server")
			} else {
				add("this machine was too slow for a run in real time: try again")
			}
		}
	}
	return reasons
}
