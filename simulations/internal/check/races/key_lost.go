package races

import (
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// KeyLost deletes the holder's key, as an eviction, a restart or a failover can. No lock notices that at once. But no renewal
// succeeds any more, so even a watchdog that waits for its timer tells the holder within one lease. The rival waits longer.
var KeyLost = Race{
	Scenario: world.Scenario{
		Name:   "key-lost",
		What:   i18n.Mark("Redis loses the key while the holder works"),
		About:  oracle.Told,
		Renews: true,
	},
	Solution: "5",
	RealTTL:  ttl, // a watchdog with a fixed period may not renew within a shorter lease
	Watchdog: true,
	StoryFor: story(func(r run) {
		a, b := r.A, r.B
		r.acquire(a)
		r.LoseKey()
		r.Advance(ttl + ttl/2)
		a.AwaitLossCheck()
		b.TryLock(ttl)
		r.finish(b)
		if a.Inside() && !b.Inside() { // A may have the lock again, and other checks decide whether that is safe
			r.Skip(i18n.Text("the lock stays busy after Redis loses its key, perhaps because the watchdog creates it again"))
		}
		r.MustKnowOfLostKey(a)
	}),
}
