package races

import (
	"time"

	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// ShortTTL catches a lock that converts its TTL to whole seconds and gets 0: then its key is deleted at once, or never
// expires. A lock may also refuse such a TTL with an error, as long as it leaves no key without a TTL behind.
var ShortTTL = Race{
	Scenario: world.Scenario{
		Name:  "short-ttl",
		What:  i18n.Mark("the TTL is less than a second"),
		About: oracle.Exclusion,
	},
	RealTTL: ttl,
	StoryFor: story(func(r run) {
		a, b, short := r.A, r.B, 400*time.Millisecond
		if r.Constant {
			r.Skip(i18n.Text("the lease does not depend on the TTL"))
		}
		if r.RealTime {
			short *= 2 // for a busy machine
		}
		if !r.attempt(a, short) {
			a.Kill()
			r.MustExpire(a) // the error may have come after the key was created
			r.Skip(i18n.Text("the lock refuses a TTL below one second with an error"))
		}
		r.work(a, b, short, 3)
		a.Kill()
		r.MustExpire(a)
	}),
}
