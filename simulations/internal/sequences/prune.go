package sequences

import (
	"math/bits"
	"slices"
)

// A sequence of more than shortLength steps has maxUnusual topics and odd calls at most. Few bugs need three unusual
// things at once, but most sequences would have them.
const (
	shortLength = 3
	maxUnusual  = 2
)

// nextSteps returns the steps that are worth trying after those of the run.
func (r *run) nextSteps() []*step {
	return slices.DeleteFunc(slices.Clone(alphabet), func(s *step) bool {
		return !r.offers(s) || !r.withinBounds(s) || !r.addsSomething(s)
	})
}

// offers reports whether the lock can take the step. A holder does not change its TTL: an adapter often needs a new
// object of its library for that.
func (r *run) offers(s *step) bool {
	o, offered := r.objects[s.object], r.conventions.terms[s.method]
	if offered.lease > 0 && o.unpaired > 0 && o.name.owner == o && offered.lease != o.lease {
		return false
	}
	if r.bounds.OneObject && (s.object == second || s.object == other) || s.object == other && !r.conventions.names {
		return false
	}
	_, works := r.conventions.terms[s.method]
	return works || s.method == noCall || s.method == unlock
}

func (r *run) withinBounds(next *step) bool {
	steps := append(slices.Clip(r.steps), next)
	faults, all := 0, plain
	for _, s := range steps {
		if s.fault != noFault {
			faults++
		}
		all |= s.topics
	}
	switch {
	case len(steps) > r.bounds.Length || faults > r.bounds.Faults:
		return false
	case len(steps) <= shortLength:
		return true
	case r.subject.As == nil && all&(twoObjects|twoNames) != 0: // its objects share no more with each other than with the rival
		return false
	case next.fault == loseReply || next.fault != noFault && next.method != unlock && next != cut:
		return false // these faults matter to the calls after them
	}
	unusual := bits.OnesCount(uint(all)) + r.oddCalls
	if r.isOdd(next) {
		unusual++
	}
	return unusual <= maxUnusual
}

// isOdd reports whether a step acquires what its caller holds, or releases what it has not acquired.
func (r *run) isOdd(s *step) bool {
	switch o := r.objects[s.object]; s.method {
	case noCall:
		return false
	case unlock:
		return o.unpaired == 0
	default:
		return o.relies()
	}
}

// addsSomething is false if a sequence that is no longer does the same, apart from the names of the objects.
func (r *run) addsSomething(s *step) bool {
	a, b, o := r.objects[first], r.objects[rival], r.objects[s.object]
	last := len(r.steps)+1 == r.bounds.Length
	afterPause := len(r.steps) > 0 && r.steps[len(r.steps)-1].method == noCall
	switch {
	case s == wait: // every run ends with that
		return len(r.steps) > 0 && !afterPause && !last
	case s == almost:
		return a.name.owner != nil && !afterPause && !last
	case s == cut:
		return a.used && !afterPause && r.conventions.watches()
	case s == lockLate:
		return b.relies()
	case s.object == rival && s.method == unlock: // A does not notice that, unless it calls again
		return b.unpaired > 0 && !last
	case s.object == rival: // the rules ask a witness if the lock may be free
		return b.unpaired == 0 && a.name.owner == nil && !last
	case s.object == second && s.method == lock:
		return a.relies()
	case s.object == other && s.method == unlock:
		return o.unpaired > 0
	case s.object == other:
		return a.used && o.unpaired == 0
	case s.object == second:
		return a.used
	case s.method == unlock && s.fault != noFault:
		return a.unpaired > 0
	}
	return true
}
