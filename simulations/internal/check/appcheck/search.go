package appcheck

import (
	"errors"
	"slices"
	"time"

	"redislocklab/simulations/internal/check/search"
)

// Most bugs need few preemptions, and each further one multiplies the number of runs. So the search postpones every
// step that is a preemption. That raises the limit step by step, and executes no run twice.

// requiredPreemptions is how far an exploration must get if its bounds set no limit.
const requiredPreemptions = 2

// progress is the state of one search.
type progress struct {
	graph         *search.Graph[fingerprint]
	subscriptions subscriptionFilter
	limit         int // of exploration.steps
}

// restart forgets the runs of the search, because earlier states have other choices now.
func (e *exploration) restart(p *progress) {
	p.graph, p.subscriptions, e.result.Runs = search.New(search.Options[fingerprint]{}), newSubscriptionFilter(), 0
}

// search tries the runs without a preemption first, then those with one, and so on. After a failure, it only tries
// simpler runs.
func (e *exploration) search() error {
	err := e.tryFrontier()
	if errors.Is(err, errOutOfTime) {
		e.result.Stopped, e.result.OutOfTime = e.simplest == nil, true
		return nil
	}
	return err
}

func (e *exploration) tryFrontier() error {
	p := &progress{search.New(search.Options[fingerprint]{}), newSubscriptionFilter(), e.bounds.MaxSteps}
	for batch := p.graph.NextBatch(1); len(batch) > 0; batch = p.graph.NextBatch(1) {
		item := batch[0]
		if p.subscriptions.holdsBack(item) {
			continue
		}
		e.result.Preemptions = item.Level() - 1
		if e.needsFewerPauses() {
			e.result.FewerPauses, e.bounds.Delays, e.bounds.ignoresDeadlines = true, 0, true
			e.restart(p)
			continue
		}
		if found, err := e.addRandomRuns(); found || err != nil {
			return err
		}
		if e.mustStop(p.limit) {
			return nil
		}
		if goesOn, err := e.tryItem(p, item); !goesOn || err != nil {
			return err
		}
	}
	return nil
}

// mustStop reports the progress, and then whether the search has used up its steps.
func (e *exploration) mustStop(limit int) bool {
	e.result.Steps = e.steps
	e.reportProgress()
	if e.steps < e.workLimit(limit) {
		return false
	}
	e.result.Stopped = e.simplest == nil
	return true
}

func (e *exploration) reportProgress() {
	if e.observe != nil {
		soFar := e.result
		soFar.Simplifying = e.simplest != nil
		e.observe(soFar)
	}
}

// tryItem executes one run of the search, and reports whether the search can go on.
func (e *exploration) tryItem(p *progress, item search.Item[fingerprint]) (goesOn bool, err error) {
	x, err := e.executeItem(item)
	if errors.Is(err, errRareChoice) {
		return true, nil
	}
	if err != nil {
		return false, err
	}
	e.count(x)
	if err := e.checkFirstRun(x); err != nil {
		return false, err
	}
	if x.failure != "" && e.simplest == nil {
		if err := e.checkSeed(x); err != nil {
			e.simplest = x
			return false, err
		}
	}
	if x.failure != "" && (x.diverged || x.history.schedule() == "" || x.failedOuterTest) {
		e.simplest = x
		return false, nil
	}
	if x.failure == "" && e.simplest == nil && e.learn(x) {
		if e.result.Runs == 1 {
			e.beforeRestart = x
		}
		e.restart(p)
		return true, nil
	}
	p.graph.Record(item, x.transitions, x.failure != "")
	p.subscriptions.learn(x, p.graph)
	if x.failure == "" {
		e.offerExample(x)
		return true, e.checkRepeats(x)
	}
	if cheapest, _ := p.graph.Violation(); cheapest == x.history.schedule() {
		e.simplest, p.limit = x, min(p.limit, e.steps+e.simplifyingWork())
	}
	return true, nil
}

// count adds a run to the result.
func (e *exploration) count(x *execution) {
	e.result.Runs++
	e.result.Expired = e.result.Expired || x.history.expiries > 0
	e.result.SkipsWakeUps = e.result.SkipsWakeUps || x.polling.skipped
	e.hadOptionalPause = e.hadOptionalPause || x.history.hasOptionalPause()
	e.result.Ambiguous = e.result.Ambiguous || x.signature.ambiguous
	e.result.Sleeps = e.result.Sleeps || (x.time.slept >= time.Second && x.history.disturbances()+x.history.delays == 0)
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
	return !r.Stopped || (bounds.Sample == 0 && bounds.satisfiedBy(r.Preemptions))
}

// OnlyOptionalRunsLeft reports whether an exploration that is still running has tried all the runs that its bounds require.
func (r Result) OnlyOptionalRunsLeft(bounds Bounds) bool { return bounds.satisfiedBy(r.Preemptions) }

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
