package races

import (
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// What the first use has closed or stopped, such as the channel of a watchdog, must work again in the second use. A lock
// object may also refuse a second use with an error.
var secondUse = Race{
	Scenario: world.Scenario{
		Name:  "second-use",
		What:  i18n.Mark("the same lock object is used again"),
		About: oracle.Exclusion,
	},
	Solution: "5",
	StoryFor: story(func(r run) {
		a, b := r.A, r.B
		r.acquire(a)
		r.unlock(a)
		if !r.attempt(a, ttl) {
			r.Skip(i18n.Text("the lock refuses a second use with an error"))
		}
		r.work(a, b, ttl, 2)
		if a.Inside() {
			r.unlock(a)
			r.acquire(b)
		}
	}),
}
