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
	next := slices.DeleteFunc(slices.Clone(alphabet), func(s *step) bool {
		return !r.offers(s) || !r.withinBounds(s) || !r.addsSomething(s)
	})
	// A release that deletes any key should be shown with the rival's key, because a new owner token would not fix it.
	if i := slices.Index(next, rivalTries); i > 0 && r.previous().fault == resendRequest {
		return slices.Concat(next[i:i+1], next[:i], next[i+1:])
	}
	return next
}

// previous returns the last step of the run, or an empty step.
func (r *run) previous() *step {
	if len(r.steps) == 0 {
		return new(step)
	}
	return r.steps[len(r.steps)-1]
}

// offers reports whether the lock can take the step. A holder does not change its TTL: an adapter often needs a new
// object of its library for that.
func (r *run) offers(s *step) bool {
	o, offered := r.objects[s.object], r.conventions.terms[s.method]
	if offered.lease > 0 && o.unpaired > 0 && o.name.owner == o && offered.lease != o.lease {
		return false
	}
	lacksObject := r.bounds.OneObject && (s.object == secondObject || s.object == otherNameObject)
	lacksName := s.object == otherNameObject && !r.conventions.names
	lacksFault := s.fault == resendRequest && !r.conventions.resends || s == scriptsLost && !r.conventions.usesHashes
	if lacksObject || lacksName || lacksFault {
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
	faultInAcquisition := next.fault != noFault && next.method != unlock && next.method != noCall
	switch {
	case len(steps) > r.bounds.Length || faults > r.bounds.Faults:
		return false
	case len(steps) <= shortLength:
		return true
	case r.subject.As == nil && all&(twoObjects|twoNames) != 0: // its objects share no more with each other than with the rival
		return false
	case next.fault == loseReply || faultInAcquisition:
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

// isUsual reports whether the run has had no odd call, and nothing unusual but a wait and a rival.
func (r *run) isUsual() bool {
	return r.oddCalls == 0 && !r.steps.has(func(s *step) bool { return s.topics&^(waiting|twoProcesses) != plain })
}

// addsSomething is false if a sequence that is no longer does the same, apart from the names of the objects.
func (r *run) addsSomething(s *step) bool {
	a, b, o := r.objects[firstObject], r.objects[rivalObject], r.objects[s.object]
	last := len(r.steps)+1 == r.bounds.Length
	previous := r.previous()
	afterPause, afterYear := len(r.steps) > 0 && previous.method == noCall, previous == aYearPasses
	switch {
	case previous.fault.delays() && s.method == noCall: // a late request matters to the call that overtakes it
		return false
	case previous.fault == resendRequest && s == rivalTries:
		return b.unpaired == 0
	case previous.fault == resendRequest: // only the same process may use the owner token again
		return s.method != unlock && o.process == a.process && o.name == a.name && s != lockLate && !r.isOdd(s)
	case r.steps.has(func(s *step) bool { return s.fault == resendRequest || s.fault.refuses() && s.method != noCall }):
		return false // the sequences with a late or lost request try what follows
	case s.fault == resendRequest:
		return r.isUsual() && a.relies() && !last
	case s.fault.refuses() && s.method != noCall:
		return r.isUsual() && !a.relies()
	case s == scriptsLost:
		return r.isUsual() && a.used && (!last || a.relies())
	case previous == scriptsLost:
		return s.object == firstObject && s.topics&^waiting == plain && s != lockLate && !r.isOdd(s)
	case s == twoLeasesPass: // every run ends with that
		return len(r.steps) > 0 && !afterPause && !last
	case s == almostALeasePasses:
		return a.name.owner != nil && !afterPause && !last
	case s == cut:
		return a.used && !afterPause && r.conventions.watches()
	case s == errorReplies:
		return a.relies() && a.renews && !afterPause
	case s == lateRenewal:
		return a.relies() && a.renews && !afterPause && !last
	case s == aYearPasses:
		return a.entered+b.entered > 0 && !slices.ContainsFunc(r.all, (*lockObject).relies) && !last
	case s == lockLate:
		return b.relies()
	case s.object == rivalObject && s.method == tryLock && afterYear: // no witness has asked for a fencing token
		return true
	case s.object == rivalObject && s.method == unlock: // A does not notice that, unless it calls again
		return b.unpaired > 0 && !last
	case s.object == rivalObject: // the rules ask a witness if the lock may be free
		return b.unpaired == 0 && a.name.owner == nil && !last
	case s.object == secondObject && s.method == waitingLock:
		return a.relies()
	case s.object == otherNameObject && s.method == unlock:
		return o.unpaired > 0
	case s.object == otherNameObject:
		return a.used && o.unpaired == 0
	case s.object == secondObject:
		return a.used
	case s.fault == delayRequest:
		return a.unpaired > 0 && !last
	case s.method == unlock && s.fault != noFault:
		return a.unpaired > 0
	}
	return true
}
