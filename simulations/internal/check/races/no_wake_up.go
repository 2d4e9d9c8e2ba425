package races

import (
	"time"

	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// NoWakeUp is like holder-crash, but allows the waiter one more lease. So it tells a waiter that is late from one that only
// listens for a release, and stays blocked.
var NoWakeUp = Race{
	Scenario: world.Scenario{
		Name:  "no-wake-up",
		What:  i18n.Mark("a waiter is never woken"),
		About: oracle.BoundedWait,
		Waits: true,
	},
	Solution: "4",
	StoryFor: story(func(r run) {
		a, b := r.A, r.B
		r.acquire(a)
		b.Lock(ttl, time.Minute)
		r.Advance(time.Second)
		a.Kill()
		r.ExcuseWakeUp(b)
		for i := 0; i < 30 && b.InCall(); i++ {
			r.Advance(ttl / 10)
		}
	}),
}
