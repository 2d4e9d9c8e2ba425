package races

import (
	"time"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/trace"
	"redislocklab/simulations/world"
)

// LastMoment finds a lock that takes a PTTL of 0 for success. Redis gives that reply in a lease's last millisecond.
var LastMoment = Race{
	Scenario: world.Scenario{
		Name:  "last-moment",
		What:  i18n.Mark("a process tries just before the expiry"),
		About: judge.Exclusion,
	},
	StoryFor: story(func(r run) {
		if r.RealTime {
			r.Skip(i18n.Text("real time is too imprecise to hit a lease's last millisecond"))
		}
		r.acquire(r.A)
		r.A.Kill()
		r.advanceToLastMoment()
		r.B.TryLock(ttl)
		if !HitsLastMoment(r.Trace()) {
			r.Skip(i18n.Text("the judge cannot time an attempt for the lease's last millisecond"))
		}
		r.Advance(ttl / 100)
		r.C.TryLock(ttl)
	}),
}

// advanceToLastMoment stops half a millisecond before the lease expires, unless it lasts much too long or for ever.
// Advance scales its argument to the lock's own lease, so a first step measures that scale.
func (r run) advanceToLastMoment() {
	const step = ttl / 100
	events, start := r.Trace(), time.Now()
	crash := events[len(events)-1]
	r.Advance(step)
	scale := float64(time.Since(start)) / float64(step)
	untilMoment := time.Duration(float64(crash.Ends-crash.At-time.Millisecond/2) / scale)
	if step < untilMoment && untilMoment < 2*ttl {
		r.Advance(untilMoment - step)
	}
}

// HitsLastMoment reports whether Redis executed a command when less than a millisecond of a lease was left.
func HitsLastMoment(events trace.Trace) bool {
	var expiry time.Duration // before the event, because the command may change it
	for _, e := range events {
		if left := expiry - e.At; e.Kind == trace.Carried && 0 < left && left < time.Millisecond {
			return true
		}
		expiry = e.Ends
	}
	return false
}

// takesOverAfterLease reports whether a run of LastMoment ends with the takeover of a key that has outlived the lease
// that its holder asked for. That is correct in a lock that stores its deadline and uses the key's TTL only to clean up.
// If the lock ignores the requested TTL, its deadline is unknown, so it gets the benefit of the doubt.
func (s *Simulation) takesOverAfterLease(events trace.Trace) bool {
	keyOutlivesLease := s.subject.LeaseOf(ttl) > ttl || s.traits.Constant
	if !keyOutlivesLease || !HitsLastMoment(events) {
		return false
	}
	conflict := events[len(events)-1].Conflict.Kind
	return conflict == trace.KeyOverwritten || conflict == trace.KeyDeleted
}
