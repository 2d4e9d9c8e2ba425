package appcheck

import (
	"iter"
	"slices"
)

// A random run that fails has many pauses, faults and preemptions that have nothing to do with its failure.

// maxSimplifyingSteps limits the work of simplify.
const maxSimplifyingSteps = 100_000

// simplify replaces e.simplest by a run that needs all its detours. Even that run can have a fault or a pause which
// only keeps a process out of the way. So simplify then looks a little longer for a random failure with fewer of these.
func (e *exploration) simplify() error {
	limit := e.steps + maxSimplifyingSteps
	randomLimit := e.steps + e.simplifyingWork()
	err := e.removeDetours(limit)
	for n := e.randomRuns; err == nil && e.simplest.router.cost > 0 && e.maySimplify(randomLimit); n++ {
		cheaper := randomRoute(n, e.plainLength)
		cheaper.cheaperThan = e.simplest.router.cost
		var replaced bool
		if replaced, err = e.tryInstead(cheaper); replaced {
			err = e.removeDetours(limit)
		}
	}
	return err
}

func (e *exploration) maySimplify(limit int) bool {
	return !e.simplest.failedOuterTest && e.steps < limit
}

// tryInstead executes a run, which replaces e.simplest if it fails, too.
func (e *exploration) tryInstead(simpler *route) (replaced bool, err error) {
	e.reportProgress()
	x, err := e.executeAndFollow(plan{route: simpler})
	if err != nil || x.failure == "" {
		return false, err
	}
	e.simplest = x
	return true, nil
}

// removeDetours removes detours of e.simplest until its failure needs all the others.
func (e *exploration) removeDetours(limit int) (err error) {
	for replaced := true; replaced; {
		replaced = false
		for detours := range withFewer(e.simplest.router.taken) {
			if !e.maySimplify(limit) {
				return nil
			}
			if replaced, err = e.tryInstead(&route{detours: detours}); replaced || err != nil {
				break
			}
		}
	}
	return err
}

// withFewer returns lists that lack some of the detours: first stretches of half, a quarter and so on, down to single
// detours. Then come shortcuts, in which a detour leads straight to the goal of the next one, and the lists without any two.
func withFewer(detours []detour) iter.Seq[[]detour] {
	const maxPairs = 20 // detours among which all pairs are tried
	without := func(list []detour, from, to int) []detour { return slices.Concat(list[:from], list[to:]) }
	n := len(detours)
	return func(yield func([]detour) bool) {
		for size := n; size > 0; size /= 2 {
			for from := 0; from+size <= n; from += size {
				if !yield(without(detours, from, from+size)) {
					return
				}
			}
		}
		for i := range n - 1 {
			shortcut := without(detours, i, i+1)
			shortcut[i].at = detours[i].at
			if !yield(shortcut) {
				return
			}
		}
		for i := 0; i < n && n <= maxPairs; i++ {
			for j := range i {
				if !yield(without(without(detours, i, i+1), j, j+1)) {
					return
				}
			}
		}
	}
}
