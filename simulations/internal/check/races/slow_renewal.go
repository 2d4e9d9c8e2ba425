package races

import (
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// SlowRenewal is RenewalHangs after renewals with slow replies. Redis starts a lease when it executes the command, so a
// watchdog that counts from the reply tells its holder too late. Package userlock's comment lists what the race misses.
var SlowRenewal = Race{
	Scenario: world.Scenario{
		Name:   "slow-renewal",
		What:   i18n.Mark("renewals get slow replies, and then one hangs"),
		About:  oracle.Told,
		Renews: true,
	},
	Solution: "5",
	RealTTL:  ttl,
	Watchdog: true,
	StoryFor: story(func(r run) {
		a, b := r.A, r.B
		lease := r.acquireShortLease(a)
		pastRenewal := r.granted(lease) * 3 / 4
		r.Advance(pastRenewal) // at normal speed, because the first renewal may need extra round trips to load its script
		r.slowDown(a, lease)
		r.Advance(pastRenewal)
		r.hangUntilTakeover(a, b, lease)
	}),
}
