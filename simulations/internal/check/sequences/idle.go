package sequences

import (
	"runtime/metrics"
	"slices"
	"strings"
	"time"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/stacktrace"
	"redislocklab/simulations/internal/support/i18n"
)

const (
	year         = 365 * 24 * time.Hour
	minTimestamp = 1_000_000_000 // in any unit since 1970
)

// passYear lets every key with a TTL expire, after each success has had its Unlock. The clock of the timeline leaves the
// year out, so that it fits into its column.
func (r *run) passYear() {
	r.finish()
	r.pass(3 * r.longestLease) // a lock that is at rest sends nothing in this time
	if r.over {
		return
	}
	// Only a fencing token needs the lock's own clock to move, and an active lock's timers would fire millions of times.
	fences, start := slices.ContainsFunc(r.names, func(n *lockName) bool { return n.fencedBy != nil }), time.Now()
	movesClock := fences && !r.isActive() && !timerKeepsFiring()
	if movesClock {
		time.Sleep(year)
	} else {
		r.server.JumpClock(year)
	}
	r.locked(func() { r.began = r.began.Add(time.Since(start)) })
	r.settle()
	clockStood := r.bounds.OwnClock || !movesClock
	for _, n := range r.names {
		if clockStood && n.fence >= minTimestamp { // the token may come from a clock that has not moved
			n.fencedBy = nil
		}
	}
	r.locked(func() { r.record(nil, trace.Event{Kind: trace.Stepped, Call: i18n.Mark("a year passes")}) })
}

// isActive reports whether the lock still sends commands, or has a goroutine or a subscription.
func (r *run) isActive() bool {
	if slices.ContainsFunc(r.processes, func(p *process) bool { return time.Since(p.lastSent) < 2*r.longestLease }) {
		return true
	}
	current := stacktrace.CurrentBubble()
	return slices.ContainsFunc(stacktrace.Parse(stacktrace.Dump()), func(g stacktrace.Goroutine) bool {
		_, inLock := stacktrace.InLock(append(g.Frames, g.CreatedBy))
		return g.Bubble == current && (inLock || strings.Contains(g.Text, stacktrace.ClientLibrary+"v9.(*channel)"))
	})
}

// timerKeepsFiring finds a time.AfterFunc that sets itself again by counting new goroutines. Other tests start some too, so it
// counts hour by hour. It lets a whole day pass, so that the date changes, unless the timer fires too often for that.
func timerKeepsFiring() bool {
	const few, tooMany = 4, 5000
	created := []metrics.Sample{{Name: "/sched/goroutines-created:goroutines"}}
	count := func() uint64 { metrics.Read(created); return created[0].Value.Uint64() }
	for range 24 {
		before := count()
		time.Sleep(time.Hour)
		if fired := count() - before; fired < few || fired > tooMany {
			return fired >= few
		}
	}
	return true
}

// HasYear reports whether a schedule is a sequence in which a year passes.
func HasYear(schedule string) bool {
	return Is(schedule) && slices.Contains(strings.Split(schedule, ","), aYearPasses.name)
}
