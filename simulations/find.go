package simulations

import (
	"path"
	"slices"
	"strings"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/world"
)

// FindScenario returns the race with that name. The error lists all names.
func FindScenario(name string, scenarios []world.Scenario) (world.Scenario, error) {
	var known []string
	for _, s := range scenarios {
		if s.Name == name {
			return s, nil
		}
		known = append(known, s.Name)
	}
	return world.Scenario{}, i18n.Errorf("there is no race %q; RACE is one of:\n  %s", name, strings.Join(known, "\n  "))
}

// FindSubject returns the lock with that name. A stage can be given by its number ("2" or "stage2"), and the lock
// of an article without the name of the article ("setnx-expire"). The error lists all names.
func FindSubject(name string, subjects []locks.Subject) (locks.Subject, error) {
	var known []string
	for _, s := range subjects {
		stage, _, _ := strings.Cut(s.Name, "_")
		if slices.Contains([]string{s.Name, path.Base(s.Name), stage, strings.TrimPrefix(stage, "stage")}, name) {
			return s, nil
		}
		known = append(known, s.Name)
	}
	return locks.Subject{}, i18n.Errorf("there is no lock %q; STAGE is a number from 1 to 5, or one of:\n  %s",
		name, strings.Join(known, "\n  "))
}
