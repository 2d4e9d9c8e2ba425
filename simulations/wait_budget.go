package simulations

import (
	"time"

	"redislocklab/simulations/internal/course"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/world"
)

// The network is slow, and the wait must still end within its time limit. A limit that counts only the
// sleeps is exceeded by the duration of every command. A lock that is acquired after the limit must be
// released; otherwise it is taken in Redis, and nobody holds it.
//
// block-forever has no time limit. This race sets one, and shows that it is not kept; the article does
// not promise it.
var waitBudget = course.Race{
	Scenario: world.Scenario{
		Name:  "wait-budget",
		What:  i18n.Mark("the network is slow, and the wait has a timeout"),
		About: judge.BoundedWait,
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
	Cost:    course.LateWait,
	Breaks:  []string{"block-forever", "block-budget"},
}
