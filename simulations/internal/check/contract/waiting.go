package contract

import (
	"context"
	"sync/atomic"
	"time"

	"redislocklab/simulations/internal/simulator/bubble"
	"redislocklab/simulations/internal/support/i18n"
)

// waitingContract has the additional rules of a lock with Lock(ctx, ttl).
var waitingContract = []Rule{
	{"wait: a free lock", i18n.Mark("Lock acquires a free lock immediately."), General, (*ruleTest).freeLock},
	{"wait: woken by the release", i18n.Mark("A process waiting in Lock acquires the lock once it is released, without waiting for the lease to expire."), General, (*ruleTest).woken},
	{"wait: time limit", i18n.Mark("When its context's deadline passes, Lock returns an error. The holder keeps the lock."), General, (*ruleTest).timeLimit},
	{"wait: cancelled", i18n.Mark("When its context is cancelled, Lock returns an error and does not acquire the lock later."), General, (*ruleTest).cancelled},
	{"wait: crashed holder", i18n.Mark("If the holder crashes, a waiter acquires the lock when the lease expires."), General, (*ruleTest).deadHolder},
	{"wait: several waiters", i18n.Mark("Several waiters acquire the lock one after the other."), General, (*ruleTest).severalWaiters},

	{"wait: errors of the context", i18n.Mark("Lock returns its context's error, and Unlock then returns ErrNotHeld."), Convention, (*ruleTest).contextErrors},
	{"wait: cancelled while a command hangs", i18n.Mark("Lock and TryLock return when their context is done, even while a command is running."), Convention, (*ruleTest).cancelledWhileHanging},
	{invalidArgumentsToLock, i18n.Mark("Lock rejects the same arguments as TryLock: it returns ErrInvalid and sends nothing."), Convention, (*ruleTest).badInputToLock},
	{"wait: already held", i18n.Mark("Lock on a *Lock that holds the lock returns ErrHeld and sends nothing."), Convention, (*ruleTest).alreadyHeldByWaiter},
	{busyWaiting, i18n.Mark("While Lock is waiting, another call on the same *Lock returns ErrBusy and sends nothing."), Convention, (*ruleTest).busyWaiting},
	{"wait: acquired too late", i18n.Mark("If the lock is acquired after the context is done, it is released again."), Convention, (*ruleTest).acquiredTooLate},
	{"wait: no connection, with a time limit", i18n.Mark("Without a connection, Lock retries until its context is done and then returns both errors."), Convention, (*ruleTest).noConnectionWithTimeLimit},
	{"wait: no connection, without a time limit", i18n.Mark("With no connection and no deadline, Lock retries for one TTL and then returns the error."), Convention, (*ruleTest).noConnectionWithoutTimeLimit},
	{"wait: connection interrupted", i18n.Mark("Lock continues when it can reach Redis again."), Convention, (*ruleTest).cutForAWhile},
	{"wait: a key of another type", i18n.Mark("If the key has another type, Lock returns an error and does not change the key."), Convention, (*ruleTest).wrongTypeToLock},
	{"wait: unlock after the context has ended", i18n.Mark("Unlock works even if the context passed to Lock is done."), Convention, (*ruleTest).unlockAfterTheEnd},
	{"wait: a lost reply", i18n.Mark("After a lost reply, the next call finds out whether the *Lock holds the lock."), Convention, (*ruleTest).lostReply},
	{"wait: a lost reply and another owner", i18n.Mark("If the lease expires after a lost reply, another process can acquire the lock and keep it."), Convention, (*ruleTest).lostReplyAndExpired},
	{"wait: one release wakes one waiter", i18n.Mark("A release wakes exactly one waiter. The others send nothing."), Convention, (*ruleTest).oneIsWoken},
}

func (rt *ruleTest) freeLock() {
	p := rt.process()
	rt.succeeds(briefLease, async(func() error { return p.Lock(rt.ctx, longLease) }), "Lock while the lock is free")
	rt.mustNotLock(rt.process(), "while another process holds the lock by Lock")
	rt.mustUnlock(p, "after Lock")
}

func (rt *ruleTest) woken() {
	a, b := rt.process(), rt.process()
	for range 2 { // then they swap roles
		rt.mustLock(a, longLease)
		done := rt.joinQueue(rt.ctx, b)
		rt.stillWaits(done)
		rt.mustUnlock(a)
		rt.succeeds(longLease/2, done, "Lock after the release")
		rt.mustNotLock(a, "while a former waiter holds the lock")
		a, b = b, a
		rt.mustUnlock(a, "by a former waiter")
	}
}

func (rt *ruleTest) timeLimit() {
	const what = "Lock with a time limit of 2s"
	holder, p := rt.process(), rt.process()
	rt.mustLock(holder, longLease)
	start := time.Now() // before the time limit begins, so that the measured wait is not too short
	ctx, cancel := context.WithTimeout(rt.ctx, 2*time.Second+apart)
	defer cancel()
	err := rt.await(3*time.Second, async(func() error { return p.Lock(ctx, longLease) }), what+", while the lock is held")
	rt.check(err != nil, what+", while the lock is held", i18n.Text("an error"), i18n.Text("no error"))
	took := time.Since(start)
	rt.check(took >= 2*time.Second, what, i18n.Text("an error after 2s"), i18n.Sprintf("one after %s", took))
	rt.mustUnlock(holder, "after a waiter has given up")
	rt.noError(p.Lock(rt.ctx, longLease), "Lock after an attempt that has reached its time limit")
	rt.mustUnlock(p)
}

func (rt *ruleTest) cancelled() {
	holder, p := rt.process(), rt.process()
	rt.mustLock(holder, longLease)
	ctx, cancel := context.WithCancel(rt.ctx)
	done := rt.joinQueue(ctx, p)
	cancel()
	err := rt.await(time.Second, done, "Lock whose context is cancelled")
	rt.check(err != nil, "Lock whose context is cancelled", i18n.Text("an error"), i18n.Text("no error"))
	rt.mustUnlock(holder)
	time.Sleep(time.Second)
	other := rt.process()
	rt.mustLock(other, longLease, "after the only waiter was cancelled")
	rt.mustUnlock(other)
}

// contextErrors lets the context of a waiter end, by its deadline and by cancel.
func (rt *ruleTest) contextErrors() {
	holder, p := rt.process(), rt.process()
	rt.mustLock(holder, longLease) // no renewal is due, even if Lock returns late
	limited, cancel := context.WithTimeout(rt.ctx, settleTime)
	defer cancel()
	rt.failsWith(context.DeadlineExceeded, settleTime+promptly, async(func() error { return p.Lock(limited, lease) }), "Lock at its deadline")
	rt.isError(p.Unlock(rt.ctx), rt.errs.NotHeld, "Unlock after Lock has reached its deadline")
	cancelled, cancel := context.WithCancel(rt.ctx)
	done := rt.lockAsync(cancelled, p)
	cancel()
	rt.failsWith(context.Canceled, promptly, done, "Lock whose context is cancelled")
	rt.isError(p.Unlock(rt.ctx), rt.errs.NotHeld, "Unlock after a cancelled Lock")
	rt.mustUnlock(holder)
	time.Sleep(settleTime) // a goroutine that still waits would take the free lock now
	rt.eventually(promptly, func() bool { return len(rt.keys()) == 0 }, i18n.Mark("keys in Redis after a cancelled Lock"), i18n.Text("none"), i18n.Text("some"))
}

func (rt *ruleTest) alreadyHeldByWaiter() {
	const what = "Lock on a *Lock that already holds the lock"
	p := rt.process()
	rt.mustLock(p, lease)
	sent := p.wire.Sent()
	rt.failsWith(rt.errs.Held, promptly, async(func() error { return p.Lock(rt.ctx, lease) }), what)
	rt.sendsNothing(p.wire, sent, what)
	rt.mustUnlock(p)
}

func (rt *ruleTest) busyWaiting() {
	const what = "a call while Lock waits on the same *Lock"
	holder, p := rt.process(), rt.process()
	rt.mustLock(holder, waitersLease())
	done := rt.joinQueue(rt.ctx, p)
	sent := p.wire.Sent()
	rt.failsWith(rt.errs.Busy, promptly, async(func() error { return p.Lock(rt.ctx, lease) }), what)
	_, err := p.TryLock(rt.ctx, lease)
	rt.isError(err, rt.errs.Busy, what)
	rt.isError(p.Unlock(rt.ctx), rt.errs.Busy, what)
	rt.sendsNothing(p.wire, sent, "calls while Lock waits on the same *Lock")
	rt.mustUnlock(holder)
	rt.succeeds(promptly, done, "Lock after the release")
	rt.mustUnlock(p)
}

// deadHolder checks the wait for a crashed holder, which ends with its lease because no release ends it.
func (rt *ruleTest) deadHolder() {
	const what = "Lock after the holder has crashed"
	dead, p := rt.process(), rt.process()
	start := time.Now()
	rt.mustLock(dead, briefLease)
	dead.wire.Cut()
	granted := rt.subject.LeaseOf(briefLease) // a constant lease can be longer or shorter than the TTL
	earliest, extra := min(granted, briefLease), max(granted-briefLease, 0)
	rt.succeeds(longLease+extra, rt.lockAsync(rt.ctx, p), what)
	took := time.Since(start)
	rt.check(took > earliest-settleTime, what, i18n.Sprintf("it to wait until the lease expires after %s", granted), i18n.Sprintf("a return after %s", took))
	rt.mustUnlock(p, "by a former waiter")
	dead.wire.Mend()
	_ = dead.Unlock(rt.ctx)
}

func (rt *ruleTest) wrongTypeToLock() {
	const what = "Lock while the key has another type"
	rt.noError(rt.observer.RPush(rt.ctx, rt.key(), "not a lock").Err(), "RPUSH")
	p := rt.process()
	err := rt.await(promptly, async(func() error { return p.Lock(rt.ctx, lease) }), what)
	rt.check(err != nil && wrongType.MatchString(err.Error()), what, i18n.Text("the error WRONGTYPE"), describe(err))
	rt.noError(rt.observer.Del(rt.ctx, rt.key()).Err(), "DEL")
	rt.noError(p.Lock(rt.ctx, lease), "Lock while the lock is free")
	rt.mustUnlock(p)
}

func (rt *ruleTest) unlockAfterTheEnd() {
	p := rt.process()
	for _, take := range rt.lockCalls(p, lease) {
		ctx, cancel := context.WithCancel(rt.ctx)
		rt.noError(take(ctx), "acquiring the free lock")
		cancel()
		rt.noError(p.Unlock(ctx), "Unlock with a context that has ended")
		rt.leavesNoKey("after Unlock with a context that has ended")
	}
}

// severalWaiters has a limit for each acquisition that is long enough for locks that poll.
func (rt *ruleTest) severalWaiters() {
	holder := rt.process()
	rt.mustLock(holder, longLease)
	const waiters = 6
	var inside, most atomic.Int32
	done := make(chan error, waiters)
	for range waiters {
		p := rt.process()
		go func() {
			defer bubble.Catch()
			err := p.Lock(rt.ctx, longLease)
			if err == nil {
				most.Store(max(most.Load(), inside.Add(1)))
				time.Sleep(10 * time.Millisecond)
				inside.Add(-1)
				err = p.Unlock(rt.ctx)
			}
			done <- err
		}()
		time.Sleep(apart) // the waiters begin in this order in every run
	}
	rt.settleQueue(waiters)
	rt.equal(0, most.Load(), i18n.Mark("waiters that acquired the lock while it was held"))
	rt.mustUnlock(holder)
	for range waiters {
		rt.noError(rt.await(longLease, done, "the next of six waiters"), i18n.Mark("Lock and Unlock of one of six waiters"))
	}
	rt.equal(1, most.Load(), i18n.Mark("processes in the critical section at the same time"))
}

func (rt *ruleTest) oneIsWoken() {
	holder, lease := rt.process(), waitersLease()
	rt.mustLock(holder, lease)
	ctx, cancel := context.WithCancel(rt.ctx)
	var waiters []*process
	var sentBefore []int
	acquired := make(chan *process, 4)
	failed := make(chan error, 4)
	for range cap(acquired) {
		p := rt.process()
		waiters = append(waiters, p)
		go func() {
			defer bubble.Catch()
			if err := p.Lock(ctx, lease); err != nil {
				failed <- err
				return
			}
			acquired <- p
		}()
		time.Sleep(apart)
	}
	rt.settleQueue(len(waiters))
	for _, p := range waiters {
		sentBefore = append(sentBefore, p.wire.Sent())
	}
	rt.mustUnlock(holder)
	settle(func() bool { return len(acquired) > 0 })
	woken := 0
	for i, p := range waiters {
		if p.wire.Sent() > sentBefore[i] {
			woken++
		}
	}
	rt.equal(1, woken, i18n.Mark("waiters that sent a command after the release"))
	rt.equal(1, len(acquired), i18n.Mark("waiters that acquired the lock"))
	cancel()
	for range len(waiters) - 1 {
		rt.failsWith(context.Canceled, promptly, failed, "Lock whose context is cancelled")
	}
	rt.mustUnlock(<-acquired, "by a former waiter")
}
