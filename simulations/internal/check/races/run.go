package races

import (
	"slices"
	"time"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// run is one run of a further race.
type run struct {
	*world.World
	Traits
}

// story returns a Race.StoryFor whose steps can use the methods of run.
func story(steps func(run)) func(*world.World, Traits) {
	return func(w *world.World, traits Traits) { steps(run{w, traits}) }
}

// LongWork returns how many leases long work takes.
func LongWork(realTime bool) int {
	if realTime {
		return 8
	}
	return 100
}

// call calls the method after which the lock renews its lease. It returns the events up to its result.
func (r run) call(a *world.Actor, lease time.Duration) trace.Trace {
	before := len(r.Trace())
	if slices.Equal(r.Renews, []string{"Lock"}) {
		a.Lock(lease, ttl)
	} else {
		a.TryLock(lease)
	}
	for range 6 { // three leases
		r.finish(a)
	}
	return r.Trace()[min(before, len(r.Trace())):]
}

// attempt tries to acquire the free lock. It returns false if the lock reports an error. After a refusal, or if the call
// does not return, it ends the race.
func (r run) attempt(a *world.Actor, lease time.Duration) (acquired bool) {
	r.finish(a)
	if a.Inside() { // an earlier attempt was slow
		return true
	}
	switch since := r.call(a, lease); {
	case since.Has(trace.Entered):
		return true
	case since.Has(trace.Failed):
		return false
	case r.Owner() != "": // MustOwn finds out whose fault that is
	case !a.InCall():
		r.Unsound(i18n.Text("a process is refused without an error, although the lock is free"))
	case !r.RealTime: // there, the machine may be busy
		r.Unsound(i18n.Text("a call does not return, although the lock is free"))
	}
	r.MustOwn(a)
	return a.Inside()
}

// acquire is attempt, but ends the race unless the process owns the lock then.
func (r run) acquire(a *world.Actor) {
	r.attempt(a, ttl)
	r.MustOwn(a)
}

// shortLease returns the TTL for a lease that a lost request can outlast, or skips the race.
//
// A program has its own client, which may never time out. So its request hangs for at least a whole lease, even a constant
// one. A lock in Go keeps the simulated read timeout, because a context's deadline ends go-redis's retries, so a longer hang
// could be a false alarm. Such a lock skips the race if its lease is constant.
func (r run) shortLease() time.Duration {
	if r.Program {
		r.FailLate()
	} else if r.Constant {
		r.Skip(i18n.Text("the lease does not depend on the TTL"))
	}
	return max(3*time.Second, r.ShortestTTL)
}

// refusesShortTTL is the reason to skip a race if the lock doesn't accept shortLease.
var refusesShortTTL = i18n.Mark("the lock refuses a short TTL with an error")

// acquireShortLease acquires the lock with shortLease, or skips the race. It returns the TTL that it asked for.
func (r run) acquireShortLease(a *world.Actor) time.Duration {
	lease := r.shortLease()
	if !r.attempt(a, lease) {
		r.Skip(i18n.Lookup(refusesShortTTL))
	}
	return lease
}

// granted returns how long the lock's lease lasts on the race's clock, which is scaled so that a constant lease lasts one TTL.
func (r run) granted(lease time.Duration) time.Duration {
	if r.Constant {
		return ttl
	}
	return lease
}

// slowDown delays each request and each reply by a sixth of the lease. That is more than the advised margin of a tenth, but
// it lets a renewal at half the TTL return before a timer with that margin fires. After a slow request has succeeded, a
// watchdog that counts from the send has that delay to spare, which keeps a busy machine from causing a false alarm.
func (r run) slowDown(a *world.Actor, lease time.Duration) {
	// Without this, a renewal could reach Redis just as the lease expires, and the oracle would see the expiry before a timer
	// without a margin has fired.
	const tieBreak = time.Microsecond
	a.SlowDown(r.granted(lease)/6 - tieBreak)
}

// hangUntilTakeover lets the holder's requests hang until its lease has expired. The rival then tries to acquire the lock.
func (r run) hangUntilTakeover(holder, rival *world.Actor, lease time.Duration) {
	holder.Partition()
	r.LetLeaseEnd()
	rival.TryLock(lease)
}

// challenge lets the rival try to acquire the lock, if the holder still relies on it.
func (r run) challenge(holder, rival *world.Actor) {
	holder.AwaitLossCheck()
	if holder.Inside() {
		rival.TryLock(ttl)
		r.finish(rival)
	}
}

// unlock calls Unlock, and lets it return.
func (r run) unlock(a *world.Actor) {
	a.Unlock()
	r.finish(a)
}

// finish lets up to half a lease pass if a call has not returned: a lock may sleep, and a program may be slow.
func (r run) finish(a *world.Actor) {
	for i := 0; i < 50 && a.InCall(); i++ {
		r.Advance(ttl / 100)
	}
}

// awaitRetries lets a call return although its commands fail, or skips the race if it does not. The timeout is not scaled
// with the lease, because a lock's pauses between retries are not either.
func (r run) awaitRetries(a *world.Actor) {
	const timeout = 10 * time.Second
	for began := time.Now(); a.InCall() && r.Broken() == nil; r.Advance(ttl / 100) {
		if time.Since(began) > timeout {
			r.Skip(i18n.Sprintf("the lock is still retrying after %s without a reply", timeout))
		}
	}
}

// work lets the holder work for so many leases, or until it is told of a loss. If its lock neither renews the lease nor
// reports a loss, it works for half a lease. The rival tries once in each lease, and whenever the lock is free.
func (r run) work(holder, rival *world.Actor, lease time.Duration, leases int) {
	tenths := 10 * leases
	if r.Renews == nil && !r.Notifies {
		tenths = 5
	}
	for i := 0; i < tenths && holder.Inside() && r.Broken() == nil; i++ {
		r.Advance(lease / 10)
		rivalsTurn := i%10 == 4 || r.Owner() == ""
		if rival != nil && holder.Inside() && !rival.InCall() && rivalsTurn {
			rival.TryLock(lease)
		}
	}
}
