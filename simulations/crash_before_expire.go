package simulations

import (
	"time"

	"redislocklab/simulations/internal/check/racespec"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// In crashBeforeExpire, a process crashes during TryLock. If the lock creates
// the key and sets its TTL in separate commands, a crash between them leaves a
// key that never expires, and the lock is blocked forever. A single SET with NX
// and a TTL prevents this.
var crashBeforeExpire = racespec.Race{
	Scenario: world.Scenario{
		Name:  racespec.CrashBeforeExpire,
		What:  i18n.Mark("the process crashes between TryLock's commands or after the last one"),
		About: oracle.NoOrphan,
		Story: func(w *world.World) {
			a, b := w.A, w.B
			a.CrashSomewhere()
			a.TryLock(ttl)
			w.Advance(ttl + time.Second)
			b.TryLock(ttl) // A's lease must have expired by now
			w.MustOwn(b)
		},
	},
	Summary: i18n.Mark("a crash while acquiring the lock"),
	Cost:    racespec.Blocked,
	Breaks:  []string{"setnx-expire"},
}
