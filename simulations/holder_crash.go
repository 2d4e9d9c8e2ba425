package simulations

import (
	"time"

	"redislocklab/simulations/internal/course"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/world"
)

// The holder crashes, and the waiter acquires the lock when the lease ends. A crashed holder wakes
// nobody, so a waiter that only listens for a wake-up waits for ever.
var holderCrash = course.Race{
	Name:    "holder-crash",
	What:    "the holder crashes while another process waits",
	About:   judge.BoundedWait,
	Waits:   true,
	Summary: "the holder crashes while another waits",
	Cost:    course.LateWait,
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
}
