package simulations

import (
	"time"

	"redislocklab/simulations/internal/course"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/world"
)

// The other end of one connection has disappeared, and the client waits for a reply until its read timeout. The lease
// ends before that. New connections work, so the lock can still renew the lease, and release the lock.
var deadConnection = course.Race{
	Name:    "dead-connection",
	What:    i18n.Mark("Redis never replies on one connection of the holder"),
	About:   judge.Honest,
	Renews:  true,
	Summary: i18n.Mark("one connection never replies"),
	Cost:    course.LostEarly,
	Story: func(w *world.World) {
		const shortTTL = ttl / 2
		a, b := w.A, w.B
		a.TryLock(shortTTL)
		w.MustOwn(a)
		a.LoseRequest()
		w.Advance(shortTTL + time.Second)
		w.MustKeep(a)
		a.LoseRequest()
		w.Advance(shortTTL / 2)
		a.Unlock()
		b.TryLock(shortTTL)
		w.MustOwn(b)
	},
}
