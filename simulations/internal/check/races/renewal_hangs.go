package races

import (
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// RenewalHangs lets the lease expire while a renewal waits for its reply, so a watchdog needs a timer to tell the holder in
// time. Here the lease is shorter than one read timeout. Because clients retry, this also happens with longer leases.
var RenewalHangs = Race{
	Scenario: world.Scenario{
		Name:   "renewal-hangs",
		What:   i18n.Mark("the lease expires while a renewal hangs"),
		About:  oracle.Told,
		Renews: true,
	},
	Solution: "5",
	RealTTL:  ttl,
	Watchdog: true,
	StoryFor: story(func(r run) {
		a, b := r.A, r.B
		lease := r.acquireShortLease(a)
		r.hangUntilTakeover(a, b, lease)
	}),
}
