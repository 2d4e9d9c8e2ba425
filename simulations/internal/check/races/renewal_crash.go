package races

import (
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// Each renewal must set the same TTL as the acquisition. Without a TTL, or with a wrong unit, a crash blocks the lock.
var renewalCrash = Race{
	Scenario: world.Scenario{
		Name:  "renewal-crash",
		What:  i18n.Mark("the holder crashes after some renewals"),
		About: oracle.NoOrphan,
	},
	Solution: "5",
	Watchdog: true,
	StoryFor: story(func(r run) {
		a := r.A
		r.acquire(a)
		r.Advance(ttl + ttl/2)
		a.Kill()
		r.MustExpire(a)
	}),
}
