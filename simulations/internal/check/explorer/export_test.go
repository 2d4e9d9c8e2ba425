package explorer

import (
	"testing"

	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/locks"
)

// AllViolations returns every violation of any promise within the bounds, with the first schedule that
// has it. It verifies the explorer itself: without reductions (reduce is false), it executes every
// schedule, and must find the same. complete: there were at most maxSchedules.
func AllViolations(t *testing.T, subject locks.Subject, bounds Bounds, reduce bool, maxSchedules int) (found map[string]string, complete bool) {
	t.Helper()
	bounds.Check = []oracle.Invariant{noPromise}
	e := newExplorer(t, subject, bounds, options{mergeStates: reduce, cacheTransitions: reduce, findAll: true})
	e.explore(t, func(soFar verdict.Report) bool { return soFar.Schedules <= maxSchedules })
	return e.violations, e.graph.CountSchedules() <= maxSchedules
}
