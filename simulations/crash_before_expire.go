package simulations

import (
	"time"

	"redislocklab/simulations/internal/course"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/world"
)

// In crashBeforeExpire, a process crashes during TryLock. If the lock creates
// the key and sets its TTL in separate commands, a crash between them leaves a
// key that never expires, and the lock is blocked forever. A single SET with NX
// and a TTL prevents this.
var crashBeforeExpire = course.Race{
	Scenario: world.Scenario{
		Name:  course.CrashBeforeExpire,
		What:  i18n.Mark("the process crashes between TryLock's commands or after the last one"),
		About: judge.NoOrphan,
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
	Cost:    course.Blocked,
	Breaks:  []string{"setnx-expire"},
}
