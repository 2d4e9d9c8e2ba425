package simulations

import (
	"redislocklab/simulations/internal/check/racespec"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// In deadConnection, the far end of one connection disappears. The client waits
// for a reply until its read timeout, which is longer than the lease. New
// connections still work, so the holder can use them to renew the lease and
// release the lock.
var deadConnection = racespec.Race{
	Scenario: world.Scenario{
		Name:   "dead-connection",
		What:   i18n.Mark("Redis never replies on one of the holder's connections"),
		About:  oracle.Honest,
		Renews: true,
		Story: func(w *world.World) {
			const shortTTL = ttl / 2
			a, b := w.A, w.B
			a.TryLock(shortTTL)
			w.MustOwn(a)
			a.LoseRequest()
			w.Advance(shortTTL * 9 / 10)
			// The first request is still hanging, so a multi-server lock loses
			// this one on a different server.
			a.LoseRequest()
			w.Advance(shortTTL * 3 / 10)
			w.MustKeep(a) // the first lease has expired
			w.Advance(shortTTL)
			w.MustKeep(a)   // so has every lease from before the second loss
			a.LoseRequest() // this renewal is still hanging during Unlock
			w.Advance(shortTTL / 2)
			a.Unlock()
			b.TryLock(shortTTL)
			w.MustOwn(b)
		},
	},
	Summary: i18n.Mark("one connection never replies"),
	Cost:    racespec.LostEarly,
	// The quorum lock's renewals wait for the previous command on the same
	// node, so each lost request costs it a node.
	Breaks: []string{"quorum"},
}
