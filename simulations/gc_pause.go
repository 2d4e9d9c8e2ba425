package simulations

import (
	"time"

	"redislocklab/simulations/internal/check/racespec"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// In gcPause, the holder is paused during Unlock, between the check and the DEL
// if those are separate commands. Meanwhile, its lease expires and another
// process acquires the lock. The check was correct at the time, but the DEL now
// deletes the new holder's lock. To prevent this, Redis has to compare and
// delete in one atomic step.
var gcPause = racespec.Race{
	Scenario: world.Scenario{
		Name:  "gc-pause",
		What:  i18n.Mark("the process is paused inside Unlock until its lease expires"),
		About: oracle.OwnerOnly,
		Story: func(w *world.World) {
			a, b := w.A, w.B
			a.TryLock(ttl)
			w.MustOwn(a)
			w.Advance(8 * time.Second)
			a.PauseSomewhere()
			a.Unlock()
			w.LetLeaseEnd()
			b.TryLock(ttl)
			w.Advance(time.Second)
			a.Resume()
			w.MustOwn(b)
			w.PointMade()
			b.Unlock()
			a.TryLock(ttl) // B's Unlock must have released the lock
			w.MustOwn(a)
		},
	},
	Summary: i18n.Mark("a pause inside Unlock"),
	Cost:    racespec.TwoHolders,
	Breaks:  []string{"stage1", "stage2", "simple", "owner", "setnx-expire", "lua-acquire"},
}
