package simulations

import (
	"time"

	"redislocklab/simulations/internal/check/racespec"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// In waitBudget, the network is slow, but the wait must still respect its
// timeout. A lock that counts only its sleeps overshoots by the time spent on
// commands. If the lock is acquired after the timeout, it must be released, or
// the key stays in Redis without a holder.
//
// block-forever has no timeout, and its article does not promise one. It fails
// here only because this race sets a timeout anyway.
var waitBudget = racespec.Race{
	Scenario: world.Scenario{
		Name:  "wait-budget",
		What:  i18n.Mark("the network is slow, and the wait has a timeout"),
		About: oracle.BoundedWait,
		Waits: true,
		Story: func(w *world.World) {
			a, b, c := w.A, w.B, w.C
			a.TryLock(ttl)
			w.MustOwn(a)
			b.SlowDown(400 * time.Millisecond)
			b.Lock(ttl, time.Second)
			w.Advance(900 * time.Millisecond)
			a.Unlock()
			w.Advance(5 * time.Second)
			c.TryLock(ttl)
			w.MustOwn(c)
		},
	},
	Summary: i18n.Mark("a timeout on a slow network"),
	Cost:    racespec.LateWait,
	Breaks:  []string{"block-forever", "block-budget"},
}
