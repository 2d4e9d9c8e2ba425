package races

import (
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// LateUnlock checks that a release that arrives late doesn't free the next acquisition of the same lock object.
// Every lock runs it, because in package sequences, only one call can overtake that release.
var LateUnlock = Race{
	Scenario: world.Scenario{
		Name:  "late-unlock",
		What:  i18n.Mark("a release arrives after the next acquisition"),
		About: oracle.Exclusion,
	},
	Sequence:  true,
	EarlyLoss: true, // a lock may report a loss because its release has failed
	StoryFor: story(func(r run) {
		a := r.A
		r.acquire(a)
		r.FailFast()
		stop := a.HoldBackRequestSomewhere()
		a.Unlock()
		r.awaitRetries(a)
		r.Advance(ttl / 10) // Unlock may release in the background
		stop()
		if !r.Trace().Has(trace.Delayed) {
			r.Skip(i18n.Text("Unlock sends no request that can arrive late"))
		}
		if r.Owner() != "" {
			r.LetLeaseEnd()
		}
		if !r.call(a, ttl).Has(trace.Entered) { // the lock may insist that Unlock is repeated first
			r.unlock(a)
			r.call(a, ttl)
		}
		r.DeliverLateRequests()
		r.challenge(a, r.B)
	}),
}
