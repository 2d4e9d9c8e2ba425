package appcheck

import (
	"slices"
	"time"
)

// The search tries cheap runs first, so in a large program it reaches the failing ones very late. Random runs find most
// of these bugs within seconds, but prove nothing if they pass.

const (
	// A search begins its random runs after randomRunsAfter steps. From then on, it keeps them at one step for every
	// stepsPerRandomStep of its own.
	randomRunsAfter    = 20_000
	stepsPerRandomStep = 7
)

// sample tries only random runs, for Bounds.Sample of real time.
func (e *exploration) sample() error {
	const leakingReserve = 100 // for the repetitions of the last run
	end := time.Now().Add(e.bounds.Sample)
	for e.simplest == nil && e.leaking < maxLeakingRuns-leakingReserve {
		if e.observe != nil {
			e.observe(e.result)
		}
		if e.isOutOfTime() {
			e.result.Stopped, e.result.OutOfTime = true, true
			return nil
		}
		x, err := e.tryRandomRun()
		if err == nil && e.randomRuns == 1 && x.failure == "" {
			err = e.checkRepeats(x)
		}
		if err != nil || !time.Now().Before(end) {
			return err
		}
	}
	return nil
}

// addRandomRuns gives the random runs their share of a long search. They have an exploration of their own, so they
// neither use the search's steps nor change which runs it tries.
func (e *exploration) addRandomRuns() (found bool, err error) {
	if e.sampler == nil || e.steps < randomRunsAfter || e.simplest != nil {
		return false, nil
	}
	s := e.sampler
	s.seeded = e.seeded
	for err == nil && s.simplest == nil && s.steps < e.steps/stepsPerRandomStep && !e.isOutOfTime() {
		_, err = s.tryRandomRun()
	}
	if s.simplest != nil { // the failure has to be repeated under the same conditions
		e.simplest, e.bounds, e.known, e.precautions, e.inspects = s.simplest, s.bounds, s.known, s.precautions, s.inspects
	}
	return s.simplest != nil, err
}

// tryRandomRun executes the next random run. If it fails, its simplified form becomes e.simplest. The first run takes
// no detour, and shows whether the program can be explored at all.
func (e *exploration) tryRandomRun() (*execution, error) {
	x, err := e.executeAndFollow(plan{route: &route{seed: e.randomRuns}, watchNetwork: e.randomRuns == 0})
	e.randomRuns++
	if err != nil {
		return nil, err
	}
	e.result.Steps = e.steps
	if x.failure == "" {
		if !x.redundant {
			e.count(x)
		}
		e.learn(x)
		return x, nil
	}
	e.count(x)
	e.simplest = x
	if err := e.simplify(); err != nil {
		return nil, err
	}
	return x, e.checkSeed(e.simplest)
}

// simplifyingRandomWork limits the steps that simplify takes.
const simplifyingRandomWork = 100_000

// simplify removes the detours of e.simplest that its failure does not need. It removes several at once, too, because
// one detour often undoes another.
func (e *exploration) simplify() error {
	limit := e.steps + simplifyingRandomWork
	for shorter := true; shorter; {
		shorter = false
		for _, detours := range withFewer(e.simplest.router.taken) {
			if e.simplest.failedOuterTest || e.steps >= limit || e.isOutOfTime() {
				return nil
			}
			x, err := e.executeAndFollow(plan{route: &route{detours: detours}})
			if err != nil {
				return err
			}
			if shorter = x.failure != ""; shorter {
				e.simplest = x
				break
			}
		}
	}
	return nil
}

// withFewer returns lists that lack some of the detours: first stretches of half, a quarter and so on, down to single
// detours. Then come shortcuts, in which a detour leads straight to the goal of the next one, and the lists without any two.
func withFewer(detours []detour) (lists [][]detour) {
	const maxPairs = 20 // detours among which all pairs are tried
	without := func(list []detour, from, to int) []detour { return slices.Concat(list[:from], list[to:]) }
	n := len(detours)
	for size := n; size > 0; size /= 2 {
		for from := 0; from+size <= n; from += size {
			lists = append(lists, without(detours, from, from+size))
		}
	}
	for i := range n - 1 {
		shortcut := without(detours, i, i+1)
		shortcut[i].at = detours[i].at
		lists = append(lists, shortcut)
	}
	for i := 0; i < n && n <= maxPairs; i++ {
		for j := range i {
			lists = append(lists, without(without(detours, i, i+1), j, j+1))
		}
	}
	return lists
}
