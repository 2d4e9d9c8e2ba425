package simulations_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/toy"
	"redislocklab/simulations/verdict"
)

// A lock that offers fewer methods has fewer promises to keep, and keeps those, on one server and on three.
func TestRacesWithFewerMethods(t *testing.T) {
	for _, lock := range beyond.Columns()[2:] {
		for _, offers := range []toy.Offers{{}, {Waits: true}, {Tells: true}, {Fences: true}, {Waits: true, Fences: true}, {Waits: true, Tells: true}} {
			subject := toy.Only(lock, offers)
			promises, runner := judge.Promises(subject), simulations.NewRunner(subject)
			for _, race := range simulations.Scenarios() {
				if slices.Contains(promises, race.About) && simulations.Expected(race.Name, lock.Name) == verdict.Holds {
					t.Run(fmt.Sprintf("%s/%s/%+v", race.Name, lock.Name, offers), func(t *testing.T) {
						require.NotEqual(t, verdict.Broken, runner.Play(t, race).Verdict)
					})
				}
			}
		}
	}
}
