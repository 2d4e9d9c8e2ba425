package races

import (
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/world"
)

// A watchdog must keep the lock for as long as the holder works, and not only for its first renewals.
var longWork = Race{
	Scenario: world.Scenario{
		Name:  "long-work",
		What:  i18n.Mark("the holder works while another retries"),
		About: judge.Exclusion,
	},
	Solution: "5",
	StoryFor: story(func(r run) {
		r.acquire(r.A)
		r.work(r.A, r.B, ttl, LongWork(r.RealTime))
	}),
}
