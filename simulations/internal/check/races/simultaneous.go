package races

import (
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// B makes its whole attempt between two commands of A's. If a lock first looks for the key and then sets it, both find the
// lock free.
var simultaneous = Race{
	Scenario: world.Scenario{
		Name:  "simultaneous",
		What:  i18n.Mark("two processes try at the same time"),
		About: oracle.Exclusion,
	},
	Solution: "1",
	StoryFor: story(func(r run) {
		a, b := r.A, r.B
		a.PauseSomewhere()
		a.TryLock(ttl)
		b.TryLock(ttl)
		r.finish(b)
		a.Resume()
		r.finish(a)
	}),
}
