package appcheck

import (
	"errors"
	"slices"

	"redislocklab/simulations/internal/search"
)

// Most bugs need few preemptions, and each further one multiplies the number of runs. So the search postpones every
// step that is a preemption. That raises the limit step by step, and executes no run twice.

// requiredPreemptions is how far an exploration must get if its bounds set no limit.
const requiredPreemptions = 2

// search tries the runs without a preemption first, then those with one, and so on. After a failure, it only tries
// simpler runs.
func (e *exploration) search() error {
	graph := search.New(search.Options[fingerprint]{})
	limit := e.bounds.MaxSteps
	for batch := graph.NextBatch(1); len(batch) > 0; batch = graph.NextBatch(1) {
		e.result.Preemptions = batch[0].Level() - 1
		if e.needsFewerPauses() {
			e.result.FewerPauses, e.bounds.Delays, e.bounds.ignoresDeadlines = true, 0, true
			graph, e.result.Runs = search.New(search.Options[fingerprint]{}), 0
			continue
		}
		e.result.Steps, e.result.WorkLimit = e.steps, e.workLimit(limit)
		if e.observe != nil {
			e.observe(e.result)
		}
		if e.steps >= e.result.WorkLimit {
			e.result.Stopped = e.simplest == nil
			return nil
		}
		x, err := e.executeItem(batch[0])
		if errors.Is(err, errRareChoice) {
			continue
		}
		if err != nil {
			return err
		}
		e.count(x)
		if x.failure != "" && e.simplest == nil {
			if err := e.checkSeed(x); err != nil {
				e.simplest = x
				return err
			}
		}
		if x.failure != "" && (x.diverged || x.history.schedule() == "" || x.failedOuterTest) { // the search cannot go on
			e.simplest = x
			return nil
		}
		if x.failure == "" && e.simplest == nil && e.learn(x) { // earlier states have more choices now
			graph, e.result.Runs = search.New(search.Options[fingerprint]{}), 0
			continue
		}
		graph.Record(batch[0], x.transitions, x.failure != "")
		if x.failure == "" {
			e.offerExample(x)
			if err := e.checkRepeats(x); err != nil {
				return err
			}
		} else if cheapest, _ := graph.Violation(); cheapest == x.history.schedule() {
			e.simplest, limit = x, min(limit, e.steps+e.simplifyingWork())
		}
	}
	return nil
}

// count adds a run to the result.
func (e *exploration) count(x *execution) {
	e.result.Runs++
	e.result.Expired = e.result.Expired || x.history.expiries > 0
	e.result.SkipsWakeUps = e.result.SkipsWakeUps || x.polling.skipped
	e.hadOptionalPause = e.hadOptionalPause || x.history.hasOptionalPause()
	e.result.Ambiguous = e.result.Ambiguous || x.signature.ambiguous
	e.result.Processes = len(x.processes)
}

// offerExample keeps the run that shows most: it has the most expiries and faults, no wait for a wake-up, a fault in
// the middle of a process, a preemption, and the most steps.
func (e *exploration) offerExample(x *execution) {
	const middle = 4
	rank := []int{x.history.disturbances(), -x.pauses.waits - x.history.rareSteps(), min(x.history.faultAt, middle), min(x.history.preemptions, 1), len(x.history.steps)}
	if !x.redundant && slices.Compare(rank, e.example) > 0 {
		e.example, e.result.Example = rank, x.history.schedule()
	}
}

// Covers reports whether an exploration has tried all the runs that its bounds require.
func (r Result) Covers(bounds Bounds) bool {
	return !r.Stopped || bounds.satisfiedBy(r.Preemptions)
}

// satisfiedBy reports whether the runs with more preemptions are optional.
func (b Bounds) satisfiedBy(preemptions int) bool {
	return b.Preemptions == Unlimited && preemptions >= requiredPreemptions
}

// workLimit returns the limit, or Bounds.EnoughSteps if only optional runs are left.
func (e *exploration) workLimit(limit int) int {
	if e.simplest == nil && e.bounds.EnoughSteps > 0 && e.bounds.satisfiedBy(e.result.Preemptions) {
		return min(limit, e.bounds.EnoughSteps)
	}
	return limit
}

// needsFewerPauses reports whether the required runs exceed Bounds.EnoughSteps, and the rest of the work is kept for
// the pauses until a TTL ends. The other pauses multiply the runs of code that polls by up to ten. They are optional,
// unless MaxPause asks for them.
func (e *exploration) needsFewerPauses() bool {
	b := e.bounds
	exceeds := b.EnoughSteps > 0 && e.steps >= b.EnoughSteps && !b.satisfiedBy(e.result.Preemptions)
	return exceeds && e.simplest == nil && e.hadOptionalPause && !e.result.FewerPauses && b.MaxPause == NoMaxPause
}

// simplifyingWork returns for how many steps a simpler failure is searched after the first one. Without a limit on
// preemptions, the simpler runs are often too many to try, so a failure that was found quickly is reported quickly.
func (e *exploration) simplifyingWork() int {
	const least, most = 5000, 30_000
	if e.bounds.Preemptions < Unlimited {
		return most
	}
	return min(max(least, e.steps), most)
}
