package docgen

import (
	"redislocklab/simulations/internal/faults"
	"redislocklab/simulations/internal/i18n"
)

// faultTable lists the faults that a schedule can inject at a step.
func faultTable([]string) (string, error) {
	rows := [][]string{{i18n.Text("in a schedule"), i18n.Text("in `locktest`"), i18n.Text("what happens at A's command")}}
	for _, f := range faults.AtSteps {
		rows = append(rows, []string{"`A" + f.Letter + "`", "`" + f.Kind.Option + "`", i18n.Lookup(f.Effect)})
	}
	return markdownTable(rows), nil
}
