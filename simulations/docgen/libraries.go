package docgen

import (
	"fmt"
	"slices"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/measured"
	"redislocklab/simulations/verdict"
)

// libraryVerdicts is a table of the races on other libraries, as make peers has saved them. The argument names their group.
func (g *Generator) libraryVerdicts(args []string) (string, error) {
	libraries, err := measured.Read(g.Root)
	if err != nil {
		return "", err
	}
	libraries = slices.DeleteFunc(libraries, func(lock measured.Lock) bool { return lock.Group != args[0] })
	if len(libraries) == 0 {
		return "", fmt.Errorf("%s has no group %q", measured.File, args[0])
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
func savedCell(lock measured.Lock, races ...string) string {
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
