package appcheck

import (
	"strings"

	"redislocklab/simulations/internal/schedule"
)

// Most bugs need few preemptions, and each further one multiplies the number of runs. So the search postpones every
// step that is a preemption. That raises the limit step by step, and executes no run twice.

// requiredPreemptions is how far an exploration must get if its bounds set no limit.
const requiredPreemptions = 2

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

func (h *history) hasOptionalPause() bool {
	return h.delays > 0 || strings.ContainsAny(h.schedule(), schedule.Deadline+schedule.Hold)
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
