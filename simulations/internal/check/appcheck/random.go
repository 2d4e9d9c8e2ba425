package appcheck

import (
	"errors"
	"time"
)

// The search tries cheap runs first, so in a large program it reaches the failing ones very late. Random runs find most
// of these bugs within seconds, but prove nothing if they pass.

const (
	// A search begins its random runs after randomRunsAfter steps. From then on, it keeps them at one step for every
	// stepsPerRandomStep of its own.
	randomRunsAfter    = 20_000
	stepsPerRandomStep = 10
)

// MinSampleRuns is how many runs a sample tries even after its duration is over, unless Bounds.Deadline is near.
const MinSampleRuns = 100

// sample tries only the head starts and random runs, for Bounds.Sample of real time.
func (e *exploration) sample() error {
	const leakingReserve = 100 // for the repetitions of the last run
	end := time.Now().Add(e.bounds.Sample)
	for e.simplest == nil && e.leaking < maxLeakingRuns-leakingReserve {
		e.reportProgress()
		hasEnough := e.result.Runs >= MinSampleRuns || (e.result.Runs > 0 && hasPassed(e.endOfSpareTime(end)))
		if hasPassed(end) && hasEnough {
			return nil
		}
		if e.isOutOfTime() {
			e.result.Stopped, e.result.OutOfTime = true, true
			return nil
		}
		if err := e.sampleOnce(); err != nil && !errors.Is(err, errOutOfTime) {
			return err
		}
	}
	return nil
}

// sampleOnce tries the next run of a sample. The head starts follow the first random run.
func (e *exploration) sampleOnce() error {
	if e.randomRuns > 0 && e.needsHeadStart() {
		return e.tryHeadStart()
	}
	x, err := e.tryRandomRun()
	if err != nil || x.failure != "" {
		return err
	}
	return e.checkSampleRepeats(x)
}

// checkSampleRepeats requires that the first run repeats. A later one may differ because of a select, so the first few
// with a sleep are repeated only to find delays from math/rand, which often occur only under contention.
func (e *exploration) checkSampleRepeats(x *execution) error {
	if e.randomRuns == 1 {
		return e.checkRepeats(x)
	}
	if x.redundant || x.time.slept == 0 || e.repeated >= repeatedRuns {
		return nil
	}
	e.repeated++
	again, err := e.executeAndFollow(plan{steps: x.history.steps})
	if err != nil || isSameRun(x, again) {
		return err
	}
	return e.checkOwnDraws(x.history.steps)
}

// addRandomRuns gives the head starts and the random runs their share of a long search. They have an exploration of
// their own, so they neither use the search's steps nor change which runs it tries.
func (e *exploration) addRandomRuns() (found bool, err error) {
	if e.sampler == nil || e.steps < headStartsAfter || e.simplest != nil {
		return false, nil
	}
	s := e.sampler
	s.seeded, s.observe = e.seeded, e.observe
	for err == nil && s.needsHeadStart() {
		err = s.tryHeadStart()
	}
	for err == nil && s.simplest == nil && e.steps >= randomRunsAfter && s.steps < e.steps/stepsPerRandomStep {
		_, err = s.tryRandomRun()
	}
	if s.simplest != nil { // the failure has to be repeated under the same conditions
		e.simplest, e.bounds, e.known = s.simplest, s.bounds, s.known
		e.precautions, e.probing, e.inspects = s.precautions, s.probing, s.inspects
	}
	return s.simplest != nil, err
}

// tryRandomRun executes the next random run. If it fails, its simplified form becomes e.simplest. The first run takes
// no detour, and shows whether the program can be explored at all.
func (e *exploration) tryRandomRun() (*execution, error) {
	x, err := e.executeAndFollow(plan{route: randomRoute(e.randomRuns, e.plainLength), watchNetwork: e.randomRuns == 0})
	if err != nil {
		return nil, err
	}
	if e.randomRuns++; e.randomRuns == 1 {
		e.plainLength = len(x.history.steps)
	}
	e.result.Steps = e.steps
	if x.failure == "" {
		if !x.redundant {
			e.count(x)
		}
		e.learn(x)
		return x, nil
	}
	return x, e.keepFailure(x)
}

// keepFailure counts a failing run that has a route, and makes its simplified form e.simplest.
func (e *exploration) keepFailure(x *execution) error {
	e.count(x)
	e.simplest = x
	if err := e.checkSeed(x); err != nil {
		return err
	}
	return e.simplify()
}
