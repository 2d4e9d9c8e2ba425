package races

import (
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// A watchdog must keep the lock for as long as the holder works, and not only for its first renewals.
var longWork = Race{
	Scenario: world.Scenario{
		Name:  "long-work",
		What:  i18n.Mark("the holder works while another retries"),
		About: oracle.Exclusion,
	},
	Solution: "5",
	StoryFor: story(func(r run) {
		r.acquire(r.A)
		r.work(r.A, r.B, ttl, LongWork(r.RealTime))
	}),
}
