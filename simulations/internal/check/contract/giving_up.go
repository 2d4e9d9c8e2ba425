package contract

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/internal/support/i18n"
)

// givingUpRules say what an exercise's Lock must do when its context is done. The rule about hanging commands comes
// last, because it also catches some of the other mistakes, which its sentence doesn't explain.
var givingUpRules = []Rule{
	{"wait: held after the context has ended", i18n.Mark("ctx limits only the wait. Once Lock has returned nil, the lock stays held even when ctx is done."), General, (*ruleTest).heldAfterContext},
	{"wait: a late release checks the token", i18n.Mark("By the time Lock cleans up after giving up, another process may hold the lock. So that release must compare the token and delete the key atomically, like Unlock."), General, (*ruleTest).lateReleaseChecksToken},
	{"wait: silent after giving up", i18n.Mark("Once Lock has given up, it makes no more attempts, and the same *Lock can be used again."), General, (*ruleTest).silentAfterGivingUp},
	{"wait: cancelled during a command", i18n.Mark("Lock returns when ctx is cancelled, even while a command is running. If that command acquires the lock, Lock must release it afterwards, and the same *Lock can then be used again."), General, (*ruleTest).cancelledDuringCommand},
}

// attemptLease is the TTL that these rules pass to Lock. No other process asks for it: see attemptHasKey.
const attemptLease = 3 * time.Second

// attemptHasKey reports whether Redis has just granted the lock to a call from startCancellable.
func (rt *ruleTest) attemptHasKey() bool {
	remaining := rt.remaining()
	return briefLease < remaining && remaining <= attemptLease
}

// startCancellable calls Lock in the background. cancel cancels its context and shows that in the transcript.
func (rt *ruleTest) startCancellable(ctx context.Context, p *process) (done <-chan error, cancel func()) {
	ctx, stop := context.WithCancel(ctx)
	return async(func() error { return p.Lock(ctx, attemptLease) }), func() {
		time.Sleep(settleTime)
		if ctx.Err() == nil {
			p.note(i18n.Text("Lock's ctx is cancelled"))
		}
		stop()
	}
}

// freeAndAfterWait runs a test with a free lock, and again with one that another process holds until the test calls
// release, because a solution may use a goroutine only for the wait. That process starts late, so the first round begins with A.
func (rt *ruleTest) freeAndAfterWait(other func() *process, test func(release func())) {
	rt.transcript.clear()
	test(func() {})

	rt.transcript.clear()
	holder := other()
	rt.mustLock(holder, briefLease)
	test(func() {
		time.Sleep(settleTime)
		rt.mustUnlock(holder)
	})
}

// mustBeReusable checks that a *Lock can acquire the free lock after its Lock has given up.
func (rt *ruleTest) mustBeReusable(p *process) {
	rt.mustLock(p, briefLease, "on the same *Lock after Lock has returned an error")
	rt.mustUnlock(p)
	rt.succeeds(briefLease, rt.lockAsync(rt.ctx, p), "Lock on the same *Lock after Lock has returned an error")
	rt.mustUnlock(p)
}

// heldAfterContext is over before the first renewal is due, so an unfinished watchdog can't break it.
func (rt *ruleTest) heldAfterContext() {
	staysHeld := func(p *process) {
		time.Sleep(settleTime)
		rt.keyStays(i18n.Mark("the holder's key after Lock's ctx is done"))
		_ = p.Unlock(rt.ctx) // other rules check its result
	}
	rt.freeAndAfterWait(rt.process, func(release func()) {
		p := rt.process()
		done, cancel := rt.startCancellable(rt.ctx, p)
		release()
		rt.succeeds(longLease, done, "Lock while the lock is free")
		cancel()
		staysHeld(p)
	})

	rt.transcript.clear()
	p := rt.process()
	deadline := time.Now().Add(briefLease + apart)
	ctx, cancel := context.WithDeadline(rt.ctx, deadline)
	defer cancel()
	rt.succeeds(briefLease, async(func() error { return p.Lock(ctx, longLease) }), "Lock while the lock is free")
	time.Sleep(time.Until(deadline) - apart) // the note must come before the lock's reaction
	p.note(i18n.Text("Lock's ctx reaches its deadline"))
	staysHeld(p)
}

// lateReleaseChecksToken cancels Lock while the reply to its successful attempt hangs. Another process then takes over,
// either before that reply arrives or after the release's first command, which catches a GET followed by a DEL.
func (rt *ruleTest) lateReleaseChecksToken() {
	other := sync.OnceValue(rt.process)
	for _, duringRelease := range []bool{false, true} {
		rt.freeAndAfterWait(other, func(release func()) {
			p := rt.process() // the next rule checks whether a *Lock can be used again
			reply := rt.delayReply(p, rt.attemptHasKey)
			ctx, stop := context.WithTimeout(rt.ctx, 2*longLease) // the last rule reports a Lock that waits for this deadline
			defer stop()
			done, cancel := rt.startCancellable(ctx, p)
			release()
			reply.beginsWithin(longLease)
			cancel()
			time.Sleep(settleTime)
			if duringRelease {
				next := rt.delayReply(p, afterCommands(0))
				reply.end()
				reply = next
			}
			rt.takeOverDuring(reply, other())
			if rt.await(2*longLease, done, i18n.Mark("Lock after the cancellation")) == nil {
				_ = p.Unlock(rt.ctx) // the lease may have expired
			}
		})
	}
}

// takeOverDuring lets the lease expire and p acquire the lock before the reply arrives. Then p's key must stay.
func (rt *ruleTest) takeOverDuring(reply *delay, p *process) {
	time.Sleep(attemptLease + settleTime)
	if rt.remaining() != noKey { // Lock has returned its late success, and a watchdog renews the lease
		reply.end()
		return
	}
	rt.mustLock(p, longLease, "after the end of the lease")
	reply.end()
	time.Sleep(briefLease)
	rt.keyStays(i18n.Mark("the key of a process that acquired the lock after the earlier lease expired"))
	rt.mustUnlock(p)
}

// silentAfterGivingUp ends a wait first by its deadline and then by a cancellation. Lock gets a second to clean up.
func (rt *ruleTest) silentAfterGivingUp() {
	holder, p := rt.process(), rt.process()
	for _, timeout := range []time.Duration{briefLease + apart, time.Minute} {
		rt.transcript.clear()
		rt.mustLock(holder, longLease)
		ctx, stop := context.WithTimeout(rt.ctx, timeout)
		defer stop()
		done, cancel := rt.startCancellable(ctx, p)
		time.Sleep(briefLease)
		cancel()
		_ = rt.await(briefLease, done, "Lock whose context is done") // other rules check its result
		rt.makesNoAttempt(p, holder)
		rt.mustBeReusable(p)
	}
}

// makesNoAttempt checks that p, which has given up, neither polls nor acquires the lock when the holder releases it.
func (rt *ruleTest) makesNoAttempt(p, holder *process) {
	what := i18n.Mark("a waiter that has given up")
	expected := i18n.Sprintf("no more attempts (its Lock had returned by %gs)", inSeconds(time.Since(rt.transcript.start)))
	time.Sleep(briefLease)
	before := p.wire.Sent()
	time.Sleep(briefLease)
	rt.check(p.wire.Sent() == before, what, expected, i18n.Sprintf("commands from %s more than a second later", p.letter))

	// From here on, commands are allowed, because a waiter may pass on a wake-up that it no longer needs.
	var acquired atomic.Bool
	p.client.AddHook(clienthook.Hook(func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
		err := send(ctx, cmds)
		acquired.CompareAndSwap(false, rt.attemptHasKey())
		return err
	}))
	rt.mustUnlock(holder, "after a waiter has given up")
	time.Sleep(briefLease)
	rt.check(!acquired.Load(), what, expected, i18n.Sprintf("one by %s that acquired the lock", p.letter))
}

// lateSuccessRounds is enough to catch a select that releases a late lock only half of the time. The race wait-budget can
// miss that, because a waiter with long pauses is asleep at its deadline.
const lateSuccessRounds = 20

// cancelledDuringCommand lets the reply to the successful attempt hang, and then each of Lock's first requests. By then,
// Redis knows the lock's scripts, so a late EVALSHA takes effect.
func (rt *ruleTest) cancelledDuringCommand() {
	p, holder := rt.process(), sync.OnceValue(rt.process)
	cleansUp := func(d *delay, release func()) {
		rt.cancelDuring(d, p, release)
		rt.leftNoLock(i18n.Mark("the lock, one second after the delayed command finished"), i18n.Text("it to be free"), i18n.Sprintf("%s's key", p.letter))
	}
	for round := range lateSuccessRounds {
		rt.freeAndAfterWait(holder, func(release func()) {
			cleansUp(rt.delayReply(p, rt.attemptHasKey), release)
			if round == 0 {
				rt.mustBeReusable(p)
			}
		})
	}
	for succeeding := range commandsPerCall {
		rt.freeAndAfterWait(holder, func(release func()) {
			cleansUp(rt.delayRequest(p, afterCommands(succeeding)), release)
			rt.mustBeReusable(p)
		})

		rt.transcript.clear()
		rt.mustLock(holder(), handoffLease) // this time, every attempt is refused
		rt.cancelDuring(rt.delayRequest(p, afterCommands(succeeding)), p, func() {})
		rt.mustUnlock(holder(), "after a waiter has given up")
		time.Sleep(briefLease)
		rt.mustBeReusable(p)
	}
}

// cancelDuring starts Lock and calls meanwhile. It cancels Lock during the delay, and then gives it a second to clean up.
// If Lock has acquired the lock instead of giving up, cancelDuring releases it.
func (rt *ruleTest) cancelDuring(d *delay, p *process, meanwhile func()) {
	what := i18n.Mark("Lock after the cancellation")
	done, cancel := rt.startCancellable(rt.ctx, p)
	meanwhile()
	for range commandsPerCall { // a waiter that doesn't poll may never send the command
		if d.beginsWithin(handoffLimit) || len(done) > 0 {
			break
		}
	}
	cancel()
	gaveUp := rt.await(handoffLimit, done, what) != nil
	rt.check(gaveUp || rt.attemptHasKey(), what, i18n.Text("an error"), i18n.Text("no error"))
	time.Sleep(settleTime) // a release that doesn't wait for the command overtakes it
	d.end()
	time.Sleep(briefLease)
	if !gaveUp {
		rt.mustUnlock(p, "after Lock")
	}
}
