package races

import (
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// A lock that was acquired by waiting needs a whole lease, and the same watchdog as any other. Neither may depend on when
// the wait began, or on its context.
var workAfterWait = Race{
	Scenario: world.Scenario{
		Name:  "work-after-wait",
		What:  i18n.Mark("a waiter gets the lock, then Lock's context ends"),
		About: oracle.Exclusion,
		Waits: true,
	},
	Solution: "5",
	StoryFor: story(func(r run) {
		a, b, c := r.A, r.B, r.C
		r.acquire(a)
		b.Lock(ttl, 10*ttl)
		r.work(a, nil, ttl, 2)
		r.unlock(a)
		for i := 0; i < 100 && b.InCall(); i++ { // other races judge how soon the lock reaches a waiter
			r.Advance(ttl / 10)
		}
		r.MustOwn(b)
		r.work(b, c, ttl, LongWork(r.RealTime)/2)
	}),
}
