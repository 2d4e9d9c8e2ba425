package docgen

import (
	"slices"

	"redislocklab/simulations/internal/faults"
	"redislocklab/simulations/internal/i18n"
)

// faultTable lists the faults that a schedule can inject at a step.
func faultTable([]string) (string, error) { return tableOfFaults(faults.AtSteps), nil }

// applicationFaultTable lists the faults that only locktest.Explore injects.
func applicationFaultTable([]string) (string, error) {
	inLocks := func(f faults.Fault) bool { return !f.OnlyApplications }
	return tableOfFaults(slices.DeleteFunc(slices.Clone(faults.InApplications), inLocks)), nil
}

func tableOfFaults(list faults.List) string {
	rows := [][]string{{i18n.Text("in a schedule"), i18n.Text("in `locktest`"), i18n.Text("what happens at A's command")}}
	for _, f := range list {
		rows = append(rows, []string{"`A" + f.Letter + "`", "`" + f.Kind.Option + "`", i18n.Lookup(f.Effect)})
	}
	return markdownTable(rows)
}
