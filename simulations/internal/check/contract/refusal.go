package contract

import (
	"cmp"
	"context"
	"time"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/support/i18n"
)

// mustNotLock calls TryLock while another process holds the lock.
func (rt *ruleTest) mustNotLock(p *process, situation ...string) {
	what := "TryLock " + append(situation, "while another process holds the lock")[0]
	taken, err := rt.tryWhileHeld(p, briefLease, what)
	rt.admitted = taken
	if !taken && err != nil && !rt.hasRefused {
		rt.observed = cmp.Or(rt.observed, refusalCauses[rt.transcript.cause()])
		refusal := rt.failure(what, "false", describeTry(taken, err))
		rt.name += ", another" // the rule ends here, but a second holder would be worse; the next check needs a free lock
		rt.mustNotBreakInAtDeadline()
		rt.failWith(refusal)
	}
	rt.check(!taken && err == nil, what, "false", describeTry(taken, err))
	rt.hasRefused = true
}

// refusalCauses refine what the transcript shows, if TryLock has returned an error for a busy lock.
var refusalCauses = map[cause.Cause]cause.Cause{
	"": cause.RefusalIsError, cause.ReturnsNil: cause.RefusalIsNil, cause.ScriptReturnsNil: cause.RefusalIsScriptNil,
}

// tryWhileHeld calls TryLock while the lock is held. A TryLock that retries can outlast the holder's lease and then
// rightly succeed. That ends the rule, but it counts as a second holder only if the call also enters a lock that stays busy.
func (rt *ruleTest) tryWhileHeld(p *process, ttl time.Duration, what string) (bool, error) {
	start := time.Now()
	taken, err := p.TryLock(rt.ctx, ttl)
	got := "true"
	if time.Since(start) > promptly && time.Now().After(rt.heldUntil) {
		got = i18n.Text("true, after it had waited for the lease to expire")
		rt.observed = cause.TryLockWaits // also for the rule's later calls, which find the lease expired
	}
	if taken && rt.observed == cause.TryLockWaits {
		waited := rt.failure(what, "false", got)
		_ = p.Unlock(rt.ctx)
		rt.mustNotBreakIn(0)
		rt.name += ", another" // a process may still remember the first name as held
		rt.mustNotBreakInAtDeadline()
		rt.failWith(waited)
	}
	return taken, err
}

// mustNotBreakIn checks that TryLock respects a lock that stays busy. The lock is free before and afterwards.
// timeout is that of the waiter's context; 0: it has none.
func (rt *ruleTest) mustNotBreakIn(timeout time.Duration) {
	rt.transcript.clear()
	what := "TryLock while another process keeps the lock busy"
	if timeout > 0 {
		what = i18n.Mark("TryLock whose 150ms deadline passes while the lock is held")
	}
	if got := rt.tryBusyLock(timeout); got != "" {
		rt.admitted, rt.observed = true, cause.BreaksIn
		rt.fail(what, "false", got)
	}
}

// mustNotBreakInAtDeadline is mustNotBreakIn with a deadline that passes even during a few retries. It doesn't replace the
// check without a deadline, because a lock may have a timeout of its own only then.
func (rt *ruleTest) mustNotBreakInAtDeadline() {
	rt.processes = 0 // begin again with A and B, because later processes may share their variables
	rt.mustNotBreakIn(150*time.Millisecond + apart)
}

// busyTime is how long tryBusyLock keeps the lock busy. The result and go doc of package userlock name it.
const busyTime = 2 * time.Minute

// tryBusyLock shows what TryLock does when it stops retrying, which can take longer than any lease in a race or a
// sequence. For up to busyTime, a holder releases the lock and acquires it again before each lease can expire. The result
// describes a waiter's TryLock that breaks in all the same; "": it doesn't.
func (rt *ruleTest) tryBusyLock(timeout time.Duration) string {
	holder, waiter := rt.process(), rt.process()
	if held, _ := holder.TryLock(rt.ctx, longLease); !held {
		return ""
	}
	hasKey := rt.remaining() != noKey
	ctx := rt.ctx
	if timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, timeout)
		defer cancel()
	}
	var taken bool
	done := async(func() (err error) { taken, err = waiter.TryLock(ctx, briefLease); return err })
	for end := time.Now().Add(busyTime); time.Now().Before(end); {
		select {
		case <-done:
			if taken {
				return "true"
			}
			if hasKey && rt.remaining() == noKey {
				return i18n.Text("false, after it had deleted the holder's key")
			}
			_ = holder.Unlock(rt.ctx)
			return ""
		case <-time.After(rt.sureLease(longLease)):
		}
		nextAttempt := waiter.wire.Hold() // it must not arrive while the lock is free
		_ = holder.Unlock(rt.ctx)
		held, _ := holder.TryLock(rt.ctx, longLease)
		nextAttempt.Go()
		if !held || len(done) > 0 { // Unlock may have handed the lock over
			break
		}
	}
	_ = holder.Unlock(rt.ctx)
	<-done
	if taken {
		_ = waiter.Unlock(rt.ctx)
	}
	return ""
}

// sureLease returns for how long a new holder certainly has the lock. A key may outlast the TTL and yet be taken over.
func (rt *ruleTest) sureLease(ttl time.Duration) time.Duration {
	return min(ttl, rt.subject.LeaseOf(ttl)) * 9 / 10
}
