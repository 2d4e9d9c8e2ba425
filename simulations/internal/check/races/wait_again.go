package races

import (
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// WaitAgain lets a wait time out after Redis has granted the lock, but before the reply arrives. The caller then waits again.
// That wait may fail, but if it succeeds, the cleanup of the abandoned attempt must leave its key alone.
var WaitAgain = Race{
	Scenario: world.Scenario{
		Name:  "wait-again",
		What:  i18n.Mark("a wait times out before its reply, and the caller waits again"),
		About: oracle.Exclusion,
		Waits: true,
	},
	RealTTL:   ttl,
	EarlyLoss: true, // the cleanup may also end the second acquisition, if it tells the holder first
	StoryFor: story(func(r run) {
		a, b := r.A, r.B
		a.DelayReplyToAcquisition(ttl / 10)
		a.Lock(ttl, ttl/20)
		r.finish(a)
		if !r.Trace().Has(trace.ReplyDelayed) {
			r.Skip(i18n.Text("a short wait times out before it acquires the free lock"))
		}
		if a.InCall() || a.Inside() { // it has abandoned nothing, and other races judge a late return
			return
		}
		a.Lock(ttl, ttl/5)
		r.finish(a)

		// The first reply arrives meanwhile. The rival must try soon after a release, before a renewal notices the loss.
		for i := 0; i < 20 && r.Owner() != ""; i++ {
			r.Advance(ttl / 100)
		}
		a.AwaitLossCheck()
		if a.Inside() {
			b.TryLock(ttl)
			r.finish(b)
		}
	}),
}
