package simulations

import (
	"time"

	"redislocklab/simulations/internal/course"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/world"
)

// A process crashes during TryLock. A lock that sends two commands, one for the key and one for its
// TTL, leaves a key that never expires if the process crashes between them: nobody can acquire the
// lock again. One SET with NX and a TTL prevents that.
var crashBeforeExpire = course.Race{
	Scenario: world.Scenario{
		Name:  course.CrashBeforeExpire,
		What:  i18n.Mark("the process crashes between two commands of TryLock, or after the last"),
		About: judge.NoOrphan,
		Story: func(w *world.World) {
			a, b := w.A, w.B
			a.CrashSomewhere()
			a.TryLock(ttl)
			w.Advance(ttl + time.Second)
			b.TryLock(ttl) // A's lease must have ended
			w.MustOwn(b)
		},
	},
	Summary: i18n.Mark("a crash while acquiring the lock"),
	Cost:    course.Blocked,
	Breaks:  []string{"setnx-expire"},
}
