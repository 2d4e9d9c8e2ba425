package races

import (
	"testing"
	"time"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// LastMoment finds a lock that takes a PTTL of 0 for success. Redis gives that reply in a lease's last millisecond.
var LastMoment = Race{
	Scenario: world.Scenario{
		Name:  "last-moment",
		What:  i18n.Mark("a process tries just before the expiry"),
		About: oracle.Exclusion,
	},
	StoryFor: story(func(r run) {
		if r.RealTime {
			r.Skip(i18n.Text("real time is too imprecise to hit a lease's last millisecond"))
		}
		r.acquire(r.A)
		r.A.Kill()
		r.advanceToLastMoment(0)
		r.B.TryLock(ttl)
		if !HitsLastMoment(r.Trace()) {
			r.Skip(i18n.Text("the judge cannot time an attempt for the lease's last millisecond"))
		}
		r.Advance(ttl / 100)
		r.C.TryLock(ttl)
	}),
}

// advanceToLastMoment stops half a millisecond before the lease expires, unless it lasts much too long or for ever. The
// key outlives the lease by margin.
// Advance scales its argument to the lock's own lease, so a first step measures that scale.
func (r run) advanceToLastMoment(margin time.Duration) {
	const step = ttl / 100
	events, start := r.Trace(), time.Now()
	crash := events[len(events)-1]
	r.Advance(step)
	scale := float64(time.Since(start)) / float64(step)
	untilMoment := time.Duration(float64(crash.Ends-margin-crash.At-time.Millisecond/2) / scale)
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

// endsInLastMomentTakeover reports whether a process has replaced or deleted another's key in its last millisecond.
func endsInLastMomentTakeover(events trace.Trace) bool {
	if !HitsLastMoment(events) {
		return false
	}
	conflict := events[len(events)-1].Conflict.Kind
	return conflict == trace.KeyOverwritten || conflict == trace.KeyDeleted
}

// reconsiderTakeover repeats LastMoment at the end of the requested TTL if the key lasts longer than that. It doesn't
// excuse a lock with a constant lease, whose callers rely on that lease and not on the TTL.
func (s *Simulation) reconsiderTakeover(t *testing.T, takeover verdict.Report, also []oracle.Invariant) verdict.Report {
	margin := s.subject.LeaseOf(ttl) - ttl
	if margin <= 0 || s.traits.Constant {
		return takeover
	}
	report := s.runner.Play(t, lastRequestedMoment(margin).For(s.traits), also...)
	if report.Verdict == verdict.Holds {
		report.Cause = cause.TakeoverExcused
	}
	return report
}

// lastRequestedMoment is LastMoment for a lock that stores its deadline and keeps the key longer, by margin, only to
// clean up. Others may take that key over, but not before the lease that the holder asked for has expired.
func lastRequestedMoment(margin time.Duration) Race {
	return Race{Scenario: LastMoment.Scenario, StoryFor: story(func(r run) {
		r.acquire(r.A)
		r.A.Kill()
		r.advanceToLastMoment(margin)
		r.B.TryLock(ttl)
	})}
}
