package contract

import (
	"context"
	"time"

	"redislocklab/simulations/internal/support/i18n"
)

// These rules of waitingContract need a slow or broken connection to Redis.

func (rt *ruleTest) cancelledWhileHanging() {
	const what = "a call whose context is cancelled while its command hangs"
	p := rt.process()
	for _, take := range rt.lockCalls(p, lease) {
		ctx, cancel := context.WithCancel(rt.ctx)
		stop := p.wire.Hold()
		done := async(func() error { return take(ctx) })
		<-stop.Reached
		cancel()
		rt.failsWith(context.Canceled, promptly, done, what)
		next := async(func() error { return take(rt.ctx) })
		rt.succeeds(promptly, next, "the next call before that command ends")
		rt.mustUnlock(p)
		stop.Go()
		settle(func() bool { return len(rt.keys()) == 0 })
		rt.leavesNoKey("after " + what)
	}
}

// acquiredTooLate lets the deadline pass before the command is executed, or before its reply arrives.
func (rt *ruleTest) acquiredTooLate() {
	const what = "a call whose deadline passes while its command hangs"
	p := rt.process()
	for _, hold := range []func() *Stop{p.wire.Hold, p.wire.HoldReply} {
		for _, take := range rt.lockCalls(p, lease) {
			ctx, cancel := context.WithTimeout(rt.ctx, settleTime)
			defer cancel()
			stop := hold()
			rt.failsWith(context.DeadlineExceeded, settleTime+promptly, async(func() error { return take(ctx) }), what)
			rt.isError(p.Unlock(rt.ctx), rt.errs.NotHeld, "Unlock after "+what)
			stop.Go()
			settle(func() bool { return len(rt.keys()) == 0 })
			rt.leavesNoKey("after " + what)
		}
	}
}

func (rt *ruleTest) noConnectionWithTimeLimit() {
	const what = "Lock with a deadline, without a connection"
	p := rt.process()
	p.wire.Cut()
	ctx, cancel := context.WithTimeout(rt.ctx, shortLease+apart)
	defer cancel()
	err := rt.await(shortLease+promptly, async(func() error { return p.Lock(ctx, lease) }), what)
	rt.isError(err, context.DeadlineExceeded, what)
	rt.isError(err, ErrCut, what)
}

func (rt *ruleTest) noConnectionWithoutTimeLimit() {
	const what = "Lock without a deadline and without a connection"
	p := rt.process()
	p.wire.Cut()
	start := time.Now()
	err := rt.await(2*shortLease, async(func() error { return p.Lock(rt.ctx, shortLease) }), what)
	rt.isError(err, ErrCut, what)
	took := time.Since(start)
	rt.check(took >= shortLease, what, i18n.Sprintf("an error after one TTL, which is %s", shortLease), i18n.Sprintf("one after %s", took))
}

// cutForAWhile interrupts the connection for less than a TTL, so that the waiter does not give up.
func (rt *ruleTest) cutForAWhile() {
	const what = "Lock while the connection is interrupted"
	p := rt.process()
	p.wire.Cut()
	done := rt.lockAsync(rt.ctx, p)
	rt.check(len(done) == 0, what, i18n.Text("it to retry"), i18n.Text("an early return"))
	p.wire.Mend()
	rt.succeeds(lease/2, done, what)
	rt.mustUnlock(p)
}

func (rt *ruleTest) lostReply() {
	p := rt.process()
	p.wire.LoseReply()
	taken, err := p.TryLock(rt.ctx, lease)
	rt.isError(err, ErrCut, "TryLock whose reply is lost")
	rt.equal(false, taken, "TryLock whose reply is lost")
	rt.mustNotLock(rt.process(), "after the reply to another process was lost")
	rt.mustLock(p, lease, "after one whose reply was lost") // the lock recognises its own token
	rt.mustUnlock(p)

	p.wire.LoseReply()
	_, err = p.TryLock(rt.ctx, lease)
	rt.isError(err, ErrCut, "TryLock whose reply is lost")
	rt.mustUnlock(p, "after TryLock whose reply was lost")
	rt.leavesNoKey("after Unlock")

	p.wire.LoseReply() // Lock retries by itself
	rt.succeeds(lease/2, async(func() error { return p.Lock(rt.ctx, lease) }), "Lock whose reply is lost")
	rt.mustNotLock(rt.process())
	rt.mustUnlock(p)
}

// lostReplyAndExpired lets the lease expire after a lost reply. Then another process acquires the lock.
func (rt *ruleTest) lostReplyAndExpired() {
	p, other := rt.process(), rt.process()
	p.wire.LoseReply()
	_, err := p.TryLock(rt.ctx, shortLease)
	rt.isError(err, ErrCut, "TryLock whose reply is lost")
	time.Sleep(shortLease + settleTime)
	rt.mustLock(other, lease, "by another process after the end of the lease")
	rt.mustNotLock(p)
	rt.isError(p.Unlock(rt.ctx), rt.errs.NotHeld, "Unlock by the process whose reply was lost")
	rt.mustUnlock(other)
}
