package races

import (
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// In these two races, a call fails although Redis has granted the lock, and the caller repeats it on the same lock object.
// The second call may fail too, but if it succeeds, the first one's cleanup must leave its key alone.

// WaitAgain lets a wait time out before the reply to its acquisition arrives.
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
		a := r.A
		a.DelayReplyToAcquisition(ttl / 10)
		r.slowDownCleanup(a, trace.ReplyDelayed)
		a.Lock(ttl, ttl/20)
		r.finish(a)
		if !r.Trace().Has(trace.ReplyDelayed) {
			r.Skip(i18n.Text("a short wait times out before it acquires the free lock"))
		}
		r.callAgain(a, r.B, func() { a.Lock(ttl, ttl/5) })
	}),
}

// TryAgain loses a reply during TryLock.
var TryAgain = Race{
	Scenario: world.Scenario{
		Name:  "try-again",
		What:  i18n.Mark("TryLock's reply is lost, and the caller tries again"),
		About: oracle.Exclusion,
	},
	RealTTL:   ttl,
	EarlyLoss: true, // as in WaitAgain
	StoryFor: story(func(r run) {
		a := r.A
		r.FailFast() // so that the key outlasts both calls
		a.LoseReplySomewhere()
		r.slowDownCleanup(a, trace.ReplyLost)
		a.TryLock(ttl)
		r.finish(a)
		r.callAgain(a, r.B, func() { a.TryLock(ttl) })
	}),
}

// cleanupDelay is long enough for a second call to overtake a request, even on a busy machine. The delay ends
// early once that call has succeeded, because a cleanup with a timeout would otherwise give up before it does any harm.
const cleanupDelay = ttl / 10

// slowDownCleanup delays the requests that the process sends between the fault and its second call.
func (r run) slowDownCleanup(a *world.Actor, fault trace.Kind) {
	a.DelayRequests(cleanupDelay, func() bool { return r.Trace().Has(fault) })
}

// callAgain makes the second call if the first has failed. It then lets the cleanup arrive and the rival try.
func (r run) callAgain(a, rival *world.Actor, call func()) {
	if a.InCall() || a.Inside() { // it has abandoned nothing, and other races judge a late return
		return
	}
	r.Advance(ttl / 100) // a cleanup in the background leaves first

	// The second call's requests are fast. A cleanup that still waits for a delayed reply sends the first request after it.
	began := len(r.Trace())
	a.DelayRequests(cleanupDelay, func() bool {
		since := r.Trace()[min(began, len(r.Trace())):] // a violation can shorten the trace
		return since.Has(trace.ReplyArrived) && !since.Has(trace.Delayed)
	})
	call()
	r.finish(a)

	// The rival must try soon after a release, before a renewal notices the loss.
	for i := 0; i < 30 && a.Inside() && r.Owner() != ""; i++ {
		r.Advance(ttl / 100)
	}
	r.challenge(a, rival)
}
