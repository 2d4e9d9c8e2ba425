package races

import (
	"time"

	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// A wait that reaches its time limit must fail, and nothing that it has started may acquire the lock later.
var waitLimit = Race{
	Scenario: world.Scenario{
		Name:  "wait-limit",
		What:  i18n.Mark("a wait times out"),
		About: oracle.BoundedWait,
		Waits: true,
	},
	Solution: "4",
	RealTTL:  ttl,
	StoryFor: story(func(r run) {
		a, b, c := r.A, r.B, r.C
		r.acquire(a)
		b.Lock(ttl, time.Second)
		for i := 0; i < 60 && b.InCall(); i++ { // long enough to tell a late return from none
			r.Advance(time.Second / 5)
		}
		if b.InCall() || b.Inside() {
			return
		}
		r.unlock(a)
		r.AwaitHandoff()
		c.TryLock(ttl)
		if r.Owner() != "" {
			r.MustOwn(c)
		}
	}),
}
