package simulations

import (
	"time"

	"redislocklab/simulations/internal/course"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/world"
)

// The holder crashes, and the waiter acquires the lock when the lease ends. A crashed holder wakes
// nobody, so a waiter that only listens for a wake-up waits for ever.
var holderCrash = course.Race{
	Scenario: world.Scenario{
		Name:  "holder-crash",
		What:  i18n.Mark("the holder crashes while another process waits"),
		About: judge.BoundedWait,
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
	Cost:    course.LateWait,
}
