package simulations

import (
	"time"

	"redislocklab/simulations/internal/check/racespec"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// In handoff, two processes are waiting, and each release must hand the lock to
// one of them. A waiter that is not woken notices the free lock only on its
// next attempt, which may come late or after a newcomer has taken the lock.
//
// The articles' waiters pass because we let them sleep for only 100ms between
// attempts. The article does not give a duration, and with 700ms they would
// fail. These locks have no queue, so B acquires the lock before C only because
// the simulator schedules B first.
var handoff = racespec.Race{
	Scenario: world.Scenario{
		Name:  "handoff",
		What:  i18n.Mark("two processes wait, and each release hands the lock to one of them"),
		About: oracle.BoundedWait,
		Waits: true,
		Story: func(w *world.World) {
			a, b, c := w.A, w.B, w.C
			a.TryLock(ttl)
			w.MustOwn(a)
			w.Advance(time.Second)
			b.Lock(ttl, time.Minute)
			w.Advance(time.Second)
			c.Lock(ttl, time.Minute)
			w.Advance(time.Second)
			a.Unlock()
			w.AwaitHandoff()
			first := w.MustOwn(b, c)
			second := c
			if first == c {
				second = b
			}
			first.Unlock()
			w.AwaitHandoff()
			w.MustOwn(second)
		},
	},
	Summary: i18n.Mark("a release while others wait"),
	Cost:    racespec.LateWait,
	Breaks:  []string{"sleeping"}, // the first of lesson 4's two short locks
}
