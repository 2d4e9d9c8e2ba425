package explorer

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/articles"
	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/toy"
	"redislocklab/simulations/verdict"
)

// State merging and the transition cache must hide no violation, whatever the lock is like. If a state
// lacks something, two different states merge, and what follows the second one is never executed.
// TestExplorerCatchesMutants checks the same for the mutants.
func TestReductionsHideNoViolation(t *testing.T) {
	subjects := slices.Concat(simulations.Stages(), articles.Subjects())
	subjects = append(subjects, toy.Parts{Wait: "half a lease", Renew: "a timer after another", Tell: "never"}.Subject())
	for _, variant := range lockVariants {
		subject := variant.lock.Subject()
		subject.Name = variant.name
		subjects = append(subjects, subject)
	}
	for n := range 20 {
		subjects = append(subjects, toy.Random(n))
	}
	if !testlevel.IsLong() {
		subjects = testedStages()
	}
	maxSchedules := testlevel.Choose(50, 300, 300)
	for _, subject := range subjects {
		t.Run(subject.Name, func(t *testing.T) {
			if !sameWithoutReductions(t, subject, Bounds{}, maxSchedules) { // and there are more with other bounds
				sameWithoutReductions(t, subject, Bounds{Expiries: -1}, maxSchedules)
				sameWithoutReductions(t, subject, Bounds{Actors: 1, Expiries: 2, Faults: 1}, maxSchedules)
				return
			}
			sameWithoutReductions(t, subject, Bounds{Actors: 3, Expiries: -1}, maxSchedules)
			if !sameWithoutReductions(t, subject, Bounds{Expiries: -1, Faults: 1}, maxSchedules) {
				sameWithoutReductions(t, subject, Bounds{Actors: 1, Expiries: 2, Faults: 1}, maxSchedules)
			}
		})
	}
}

// sameWithoutReductions requires that an exploration with reductions finds the same violations, and as many schedules, as
// one that executes every schedule. So it need not be repeated with smaller bounds. It returns false if there are more
// than maxSchedules, or if the lock cannot be explored.
func sameWithoutReductions(t *testing.T, subject locks.Subject, bounds Bounds, maxSchedules int) (compared bool) {
	t.Helper()
	bounds.Check = []judge.Invariant{noPromise}
	explore := func(reduce bool) *explorer {
		e := newExplorer(t, subject, bounds, options{mergeStates: reduce, cacheTransitions: reduce, findAll: true})
		e.explore(t, func(soFar verdict.Report) bool { return soFar.Schedules <= maxSchedules })
		return e
	}
	reduced := explore(true)
	if reduced.lock.Said != nil || reduced.graph.CountSchedules() > maxSchedules {
		return false
	}
	all := explore(false)
	require.Equal(t, all.graph.CountSchedules(), reduced.graph.CountSchedules(), "%s, %s", subject.Name, bounds)
	require.ElementsMatch(t, slices.Collect(maps.Keys(all.violations)), slices.Collect(maps.Keys(reduced.violations)), "%s, %s", subject.Name, bounds)
	return true
}
