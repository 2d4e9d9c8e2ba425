package sequences

import (
	"context"
	"fmt"
	"slices"
	"testing/synctest"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/bubble"
	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/stacktrace"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/locks"
)

// lockName is the name of a lock, with what the run knows about its key. That is only a hint: whether the lock is free is
// always decided by a witness.
type lockName struct {
	text, key string
	index     int // 0 for the usual name, 1 for that of a3

	owner   *lockObject              // whose call has created the key; nil: there is no key
	ends    time.Time                // zero: the key does not expire
	callers map[*process]*lockObject // that last tried to acquire the lock

	fence    int64       // the highest fencing token
	fencedBy *lockObject // has got it
}

// lockObject is a lock object, with what its caller knows.
type lockObject struct {
	label   string // "a2"
	process *process
	name    *lockName
	locker  locks.Locker // nil until its first call
	calls   chan func()  // each object has its own goroutine, which a lock may take for the holder
	inCall  bool
	slowed  bool // the run has delayed a command during its last call: see latency

	silentCall      string // the method of its last call, if the process has sent no command during it
	refusedAsHolder bool   // since its last success

	acquisitions, unlocks int // only its goroutine uses these

	used       bool // it has been called
	hadFault   bool // in one of its calls
	unsure     bool // its last call had a fault, or was an attempt after such a call
	unpaired   int  // successes minus calls of Unlock
	unreleased int  // the same, without the calls that had a fault
	depth      int  // the unpaired successes since it last began to rely on the lock

	renews  bool            // after each of the unpaired successes
	lease   time.Duration   // of its last success
	until   time.Time       // the caller relies on the lock until then,
	context context.Context // or until this ends; nil: the lock has no Context
	entered int             // the event of its last success, counted from 1

	undisturbed bool // its Context has no reason to end: there was no fault, and no call since its only success
	toldFalsely int  // the event at which it has ended all the same; 0: none

	removedBy    *lockObject // whose call has deleted its key; nil: none has
	removedAt    int         // that event
	releasedLate bool        // a late release has deleted its key
}

// relies reports whether the caller may assume that it holds the lock.
func (o *lockObject) relies() bool {
	return time.Now().Before(o.until) && (o.context == nil || o.context.Err() == nil)
}

// result is what a call has returned.
type result struct {
	returned bool
	ok       bool // it has acquired or released the lock
	err      error
	at       time.Time
	context  context.Context // after an acquisition; nil: the lock has none
	fence    *int64          // the same
}

// gap is the time after each call, so that timers and tokens from the clock differ.
const gap = time.Millisecond

// unround is added to a time limit. If that ended together with a pause of the lock, the Go scheduler would decide.
const unround = 37 * time.Millisecond

// patience is how many leases a call may take.
const patience = 10

// create returns the lock of an object, which it creates for the first call.
func (r *run) create(o *lockObject) locks.Locker {
	if o.calls != nil {
		return o.locker
	}
	r.start(o.process)
	r.locked(func() {
		r.record(nil, trace.Event{Kind: trace.Stepped, Actor: o.process.name, Call: fmt.Sprintf("%s = New(%q)", o.label, o.name.text)})
	})
	created := make(chan struct{})
	o.calls = make(chan func(), 1)
	go func() {
		defer bubble.Catch()
		o.locker = o.process.subject.Holder([]redis.UniversalClient{o.process.client}, o.name.text)
		close(created)
		for call := range o.calls {
			call()
		}
	}()
	<-created
	return o.locker
}

// call makes a call without a fault. It checks no rule.
func (r *run) call(o *lockObject, m method) result { return r.await(o, m, r.begin(o, m, r.lease*7/10)) }

// begin starts a call. Only Lock has the time limit.
func (r *run) begin(o *lockObject, m method, timeLimit time.Duration) <-chan result {
	done := make(chan result, 1)
	if r.over {
		close(done)
		return done
	}
	r.create(o)
	arguments := ""
	r.locked(func() {
		if m != unlock {
			o.name.callers[o.process], arguments = o, trace.Seconds(m.ttl())
		}
		o.used, o.inCall, o.slowed, o.undisturbed = true, true, false, false
		o.silentCall = m.String()
		r.observe(nil)
		r.record(nil, trace.Event{Kind: trace.Stepped, Actor: o.process.name, Call: fmt.Sprintf("%s.%s(%s)", o.label, m, arguments)})
	})
	o.calls <- func() { done <- o.invoke(m, timeLimit) }
	return done
}

func (o *lockObject) invoke(m method, timeLimit time.Duration) result {
	locker, ctx, got := o.locker, context.Background(), result{returned: true, ok: true}
	switch m {
	case unlock:
		got.err = o.unlock(ctx)
	case waitingLock:
		limited, cancel := context.WithTimeout(ctx, timeLimit+unround)
		defer cancel()
		got.err = locker.(locks.Waiter).Lock(limited, m.ttl())
	default:
		got.ok, got.err = locker.TryLock(ctx, m.ttl())
	}
	got.ok, got.at = got.ok && got.err == nil, time.Now()
	if got.ok && m != unlock {
		o.acquisitions, o.unlocks = o.acquisitions+1, min(o.unlocks, o.acquisitions)
	}
	if notifier, tells := locker.(locks.LossNotifier); tells && got.ok && m != unlock {
		got.context = notifier.Context()
	}
	if fencer, fences := locker.(locks.Fencer); fences && got.ok && m != unlock {
		got.fence = new(fencer.FencingToken())
	}
	return got
}

// unlock marks a call that the author of the lock may not expect, so that a panic in it can say so.
func (o *lockObject) unlock(ctx context.Context) error {
	o.unlocks++
	switch {
	case o.acquisitions == 0:
		return stacktrace.UnlockUnacquired(ctx, o.locker)
	case o.unlocks > o.acquisitions:
		return stacktrace.UnlockAgain(ctx, o.locker)
	}
	return o.locker.Unlock(ctx)
}

// await returns the result of a call. If there is none, the run is over.
func (r *run) await(o *lockObject, m method, done <-chan result) (got result) {
	limit := patience * max(r.longestLease, m.ttl())
	select {
	case got = <-done:
	case <-time.After(limit):
		synctest.Wait() // a timer of the lock can end at the same instant, and comes first in every run
		select {
		case got = <-done:
		default:
			r.neverReturns(o, m, limit)
		}
	}
	if !got.returned {
		return got
	}
	synctest.Wait()
	r.locked(func() {
		o.inCall = false
		r.recordResult(o, m, got)
	})
	r.sleep(gap)
	return got
}

// neverReturns ends the run. A lock may block like a mutex while its own process holds the name.
func (r *run) neverReturns(o *lockObject, m method, waited time.Duration) {
	r.over, r.retrying = true, r.retriesForHeldLock(o, waited)
	for _, holder := range r.all {
		if holder.process == o.process && holder.name == o.name && holder.unreleased > 0 && m != unlock {
			return
		}
	}
	call := o.label + "." + m.String()
	r.locked(func() { r.record(nil, trace.Event{Kind: trace.Busy, Actor: o.process.name, Call: call}) })
	v := violation{severity: fails, promise: oracle.Sound, conflict: trace.EndlessCall, object: o, text: i18n.Sprintf("%s does not return", call)}
	inUse := slices.ContainsFunc(r.all, func(holder *lockObject) bool { return holder.name == o.name && holder.unpaired > 0 })
	if m == waitingLock {
		v.severity, v.promise, v.conflict = blocked, oracle.BoundedWait, trace.StillWaiting
	} else if m != unlock && r.retrying && inUse { // the call may still return, so the run proves nothing
		v.severity, v.cause = unjudged, cause.TryLockWaits
		v.text = i18n.Text("TryLock is still retrying for a lock that another process keeps renewing")
	}
	r.violate(v)
}

// retriesForHeldLock reports whether the lock is still in Redis, and an object's process has asked for it in the second half
// of its wait.
func (r *run) retriesForHeldLock(o *lockObject, waited time.Duration) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	held := o.name.owner != nil || !r.conventions.keyShows && len(r.server.Keys()) > 0
	halfway := time.Since(r.began) - waited/2
	return held && slices.ContainsFunc(r.log.entries, func(e entry) bool {
		return e.Actor == o.process.name && e.At > halfway && faultsim.SendsForLock(trace.Trace{e.Event}, o.name.text, o.name.key)
	})
}
