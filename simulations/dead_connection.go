package simulations

import (
	"redislocklab/simulations/internal/course"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/world"
)

// The other end of one connection has disappeared, and the client waits for a reply until its read timeout. The lease
// ends before that. New connections work, so the lock can still renew the lease, and release the lock.
var deadConnection = course.Race{
	Scenario: world.Scenario{
		Name:   "dead-connection",
		What:   i18n.Mark("Redis never replies on one connection of the holder"),
		About:  judge.Honest,
		Renews: true,
		Story: func(w *world.World) {
			const shortTTL = ttl / 2
			a, b := w.A, w.B
			a.TryLock(shortTTL)
			w.MustOwn(a)
			a.LoseRequest()
			w.Advance(shortTTL * 9 / 10)
			a.LoseRequest() // the first one still hangs, so a lock on several servers loses this one on another server
			w.Advance(shortTTL * 3 / 10)
			w.MustKeep(a) // the first lease is over
			w.Advance(shortTTL)
			w.MustKeep(a)   // and so is each lease from before the second loss
			a.LoseRequest() // this renewal still hangs at Unlock
			w.Advance(shortTTL / 2)
			a.Unlock()
			b.TryLock(shortTTL)
			w.MustOwn(b)
		},
	},
	Summary: i18n.Mark("one connection never replies"),
	Cost:    course.LostEarly,
	Breaks:  []string{"quorum"}, // its renewals wait for the previous command of their node, so each loss costs it one node
}
