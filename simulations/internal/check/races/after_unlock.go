package races

import (
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// Unlock must stop the watchdog. Otherwise, it runs for ever, and may even create the key again.
var afterUnlock = Race{
	Scenario: world.Scenario{
		Name:  "after-unlock",
		What:  i18n.Mark("the key is watched after Unlock"),
		About: oracle.NoOrphan,
	},
	Solution: "5",
	Watchdog: true,
	StoryFor: story(func(r run) {
		a := r.A
		r.acquire(a)
		r.Advance(ttl / 2)
		r.unlock(a)
		r.MustRest(a)
	}),
}
