package simulations

import (
	"time"

	"redislocklab/simulations/internal/check/racespec"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// In holderCrash, the holder crashes, and the waiter must acquire the lock when
// the lease expires. A crashed holder wakes no one, so a waiter that relies
// only on a wake-up waits forever.
var holderCrash = racespec.Race{
	Scenario: world.Scenario{
		Name:  "holder-crash",
		What:  i18n.Mark("the holder crashes while another process waits"),
		About: oracle.BoundedWait,
		Waits: true,
		Story: func(w *world.World) {
			a, b := w.A, w.B
			a.TryLock(ttl)
			w.MustOwn(a)
			w.Advance(time.Second)
			b.Lock(ttl, time.Minute)
			w.Advance(time.Second)
			a.Kill()
			w.Advance(ttl)
			w.MustOwn(b)
		},
	},
	Summary: i18n.Mark("the holder crashes while another waits"),
	Cost:    racespec.LateWait,
}
