package contract

import (
	"context"
	"fmt"
	"strconv"
	"time"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/support/i18n"
)

// contextContract has the additional rules of a lock with Context().
var contextContract = []Rule{
	{"context: while held", i18n.Mark("Context stays active while the lock is held, and Unlock cancels it."), General, (*ruleTest).aliveUntilUnlock},

	{"context: not held", i18n.Mark("While no lock is held, Context is already cancelled, with cause ErrNotHeld unless the lock was lost."), Convention, (*ruleTest).nothingHeld},
	{"context: alive while held", i18n.Mark("The lock renews its lease, and Context is not cancelled before Unlock."), Convention, (*ruleTest).alive},
	{"context: independent of the wait", i18n.Mark("Context keeps the caller's values and is not cancelled when the wait's deadline passes."), Convention, (*ruleTest).ofTheLock},
	{"context: ends at unlock", i18n.Mark("Unlock cancels Context with cause ErrNotHeld and does not wait until the next renewal is due. No renewal follows."), Convention, (*ruleTest).endedAtUnlock},
	{"context: the key was deleted", i18n.Mark("If the key is deleted, the next renewal cancels Context with cause ErrLost. Unlock returns ErrLost, too."), Convention, (*ruleTest).deleted},
	{"context: acquired by another process", i18n.Mark("If another process has acquired the lock, Context is cancelled with cause ErrLost, and that process's lease does not change. Unlock returns ErrLost, too."), Convention, (*ruleTest).takenOver},
	{"context: Redis cannot be reached", i18n.Mark("If Redis cannot be reached, Context is cancelled with cause ErrLost before the lease expires. Unlock returns ErrLost, too."), Convention, (*ruleTest).partitioned},
	{"context: one failed renewal", i18n.Mark("If one renewal fails and the next one succeeds, the lock is not lost."), Convention, (*ruleTest).cutForAMoment},
}

func (rt *ruleTest) aliveUntilUnlock() {
	p := rt.process()
	for range 2 {
		rt.mustLock(p, longLease)
		held := p.Context()
		rt.staysAlive(held, "while the lock is held")
		rt.mustUnlock(p)
		rt.awaitCancel(held, time.Second, "after Unlock")
	}
}

func (rt *ruleTest) nothingHeld() {
	holder, p := rt.process(), rt.process()
	rt.requireEnded(p.contextWithoutLock(), rt.errs.NotHeld, "before the first acquisition")
	rt.mustLock(holder, lease)
	rt.mustNotLock(p)
	rt.requireEnded(p.contextWithoutLock(), rt.errs.NotHeld, "after TryLock has returned false")
	rt.mustUnlock(holder)
	rt.requireEnded(holder.contextWithoutLock(), rt.errs.NotHeld, "after Unlock")
}

func (rt *ruleTest) alive() {
	p, other := rt.process(), rt.process()
	for _, take := range rt.lockCalls(p, shortLease) {
		rt.noError(take(rt.ctx), "acquiring the free lock")
		held, acquired, sent := p.Context(), time.Now(), p.wire.Sent()
		token := rt.observer.Get(rt.ctx, rt.key()).Val()
		for range 40 {
			time.Sleep(shortLease / 7)
			rt.transcript.forget(other.letter) // its refused attempts would displace the holder's commands
			rt.observed = ""
			if p.wire.Sent() == sent && time.Since(acquired) > shortLease/2 {
				rt.observed = cause.NoRenewal
			} else if rt.renewsInSeconds(p.wire.Arguments()[sent:]) {
				rt.observed = cause.WrongUnit
			} else if rt.lostDespiteRenewals(held, acquired) {
				rt.observed = cause.TimerNotMoved
			} else if held.Err() != nil && rt.deniesRenewal(token) {
				rt.observed = cause.DeniesRenewal
			} else if held.Err() != nil && rt.transcript.last().scriptNil {
				rt.observed = cause.ScriptReturnsNil
			}
			rt.staysAlive(held, "while the lock is held for several times its TTL")
			remaining := rt.remaining()
			rt.check(remaining <= shortLease, i18n.Mark("TTL of the key"), i18n.Sprintf("at most %s", shortLease), describeTTL(remaining))
			rt.mustNotLock(other, "while another process holds the lock for several times its TTL")
		}
		rt.mustUnlock(p)
	}
}

// renewsInSeconds reports whether a renewal has sent the short lease in seconds, however they are rounded, or has passed
// its milliseconds to EXPIRE.
func (rt *ruleTest) renewsInSeconds(renewals [][]any) bool {
	for _, command := range renewals {
		for _, arg := range command[min(3, len(command)-1):] { // this skips a script's number of keys
			if n, err := strconv.ParseFloat(fmt.Sprint(arg), 64); err == nil && n <= 1 {
				return true
			}
		}
	}
	return rt.remaining().Round(time.Second) == 1000*shortLease
}

// lostDespiteRenewals reports whether a holder's context was cancelled around the end of its first short lease,
// although every renewal has succeeded and the key lasts longer.
func (rt *ruleTest) lostDespiteRenewals(held context.Context, acquired time.Time) bool {
	const tolerance = shortLease / 4
	atFirstExpiry := (time.Since(acquired) - shortLease).Abs() < tolerance
	return atFirstExpiry && held.Err() != nil && rt.transcript.allSucceeded() && rt.remaining() > tolerance
}

// deniesRenewal reports whether a script has just replied 0, although the key still has the holder's token.
func (rt *ruleTest) deniesRenewal(token string) bool {
	value, err := rt.observer.Get(rt.ctx, rt.key()).Result()
	return err == nil && value == token && rt.transcript.last().scriptZero
}

type contractValue struct{}

func (rt *ruleTest) ofTheLock() {
	const timeout = briefLease + settleTime // as in freeLock, Lock may wait for a tick before its first attempt
	p := rt.process()
	for _, take := range rt.lockCalls(p, shortLease) {
		ctx, cancel := context.WithTimeout(context.WithValue(rt.ctx, contractValue{}, "kept"), timeout)
		defer cancel()
		rt.noError(take(ctx), "acquiring the free lock")
		<-ctx.Done()
		time.Sleep(2 * shortLease)
		rt.staysAlive(p.Context(), "after the deadline of the wait")
		rt.equal("kept", p.Context().Value(contractValue{}), i18n.Mark("value in Context of a key that the caller's context has"))
		rt.mustUnlock(p)
	}
}

func (rt *ruleTest) endedAtUnlock() {
	p := rt.process()
	rt.mustLock(p, longLease)
	time.Sleep(settleTime) // until the watchdog waits
	start := time.Now()
	rt.mustUnlock(p)
	took := time.Since(start)
	if took > promptly {
		rt.observed = cause.SlowUnlock
		rt.fail("Unlock between two renewals", i18n.Sprintf("it to return within %s", promptly), i18n.Sprintf("a return after %s", took.Round(time.Millisecond)))
	}

	rt.mustLock(p, lease)
	first := p.Context()
	rt.mustUnlock(p)
	rt.requireEnded(first, rt.errs.NotHeld, "after Unlock")
	sent := p.wire.Sent()
	time.Sleep(lease)
	rt.sendsNothing(p.wire, sent, "the lock after Unlock")
	rt.mustLock(p, lease)
	rt.staysAlive(p.Context(), "after the second acquisition")
	rt.requireEnded(first, rt.errs.NotHeld, "of the first acquisition")

	p.wire.Cut() // the context ends even if Unlock cannot reach Redis
	second := p.Context()
	rt.isError(p.Unlock(rt.ctx), ErrCut, "Unlock without a connection")
	rt.requireEnded(second, rt.errs.NotHeld, "after Unlock without a connection")
	p.wire.Mend()
	rt.mustUnlock(p)
}

// untilRenewal is more than half a lease: a lock that renews that rarely is wrong for another reason, which
// cutForAMoment shows.
const untilRenewal = lease * 3 / 4

func (rt *ruleTest) deleted() {
	const situation = "after the key was deleted"
	p := rt.process()
	rt.mustLock(p, lease)
	rt.noError(rt.observer.Del(rt.ctx, rt.key()).Err(), "DEL")
	rt.awaitLoss(p.Context(), untilRenewal, situation)
	rt.isLost(p.Unlock(rt.ctx), rt.errs.NotHeld, situation)
	rt.mustLock(p, lease)
	rt.mustUnlock(p)
}

// takenOver lets another process acquire the lock before a renewal, and then between two commands of the watchdog:
// a renewal that compares the token with one command and renews with the next one is not atomic.
func (rt *ruleTest) takenOver() {
	p := rt.process()
	rt.mustLock(p, lease)
	rt.takeOver(p, func() {})

	rt.mustLock(p, lease, "after the end of the other lease")
	rt.takeOver(p, pauseWatchdog(p))
}

// pauseWatchdog lets the next command of a holder pass, and holds back the one after it until resume is called.
func pauseWatchdog(holder *process) (resume func()) {
	first, second := holder.wire.Hold(), holder.wire.Hold()
	first.Go()
	select {
	case <-second.Reached:
	case <-time.After(untilRenewal):
	}
	return second.Go
}

// takeOver gives the key to another process, and then lets the holder resume.
func (rt *ruleTest) takeOver(holder *process, resume func()) {
	const situation = "after another process has acquired the lock"
	rt.noError(rt.observer.Set(rt.ctx, rt.key(), "another", 2*lease).Err(), "SET")
	resume()
	rt.awaitLoss(holder.Context(), untilRenewal, situation)
	rt.isLost(holder.Unlock(rt.ctx), rt.errs.NotHeld, situation)
	rt.otherLeaseIsIntact()
}

// otherLeaseIsIntact checks the key that another process has set for two leases, and then deletes it.
func (rt *ruleTest) otherLeaseIsIntact() {
	rt.hasValue("another", i18n.Mark("value of the other process's key"))
	remaining := rt.remaining()
	rt.check(remaining > lease, i18n.Mark("TTL of the other process's key"), i18n.Text("no renewal by the former holder"), describeTTL(remaining))
	rt.noError(rt.observer.Del(rt.ctx, rt.key()).Err(), "DEL")
}

// partitioned uses a long lease: the context ends in its last hundredth, which a busy machine must be able
// to observe.
func (rt *ruleTest) partitioned() {
	const lease, situation = 5 * time.Second, "after the connection was lost"
	p := rt.process()
	rt.mustLock(p, lease)
	held, acquired := p.Context(), time.Now()
	time.Sleep(lease / 2) // at least one renewal
	p.wire.Cut()
	expires := (time.Since(acquired) + rt.remaining()).Round(time.Millisecond)
	rt.observed = cause.NoCancel // if the next check fails
	rt.awaitCancel(held, lease, situation)
	rt.observed = ""
	rt.hasCause(held, rt.errs.Lost, situation)
	if cancelled := time.Since(acquired).Round(time.Millisecond); rt.remaining() <= 0 {
		rt.observed = cause.LateCancel
		rt.fail("Context "+situation, i18n.Sprintf("it to be cancelled before the lease expired at %s", expires),
			i18n.Sprintf("a cancellation only at %s, when the lease had already expired", cancelled))
	}
	rt.isLost(p.Unlock(rt.ctx), ErrCut, situation)
	time.Sleep(rt.remaining() + settleTime) // Context may end some time before the lease
	other := rt.process()
	rt.mustLock(other, lease, "after the end of the lease")
	p.wire.Mend()
	rt.isLost(p.Unlock(rt.ctx), rt.errs.NotHeld, "for the second time, after another process has acquired the lock")
	rt.mustUnlock(other)
}

// cutForAMoment lets one renewal fail. The next one keeps the lock.
func (rt *ruleTest) cutForAMoment() {
	p := rt.process()
	rt.mustLock(p, lease)
	p.wire.Cut()
	time.Sleep(lease/3 + settleTime)
	remaining := rt.remaining()
	rt.check(remaining < lease*2/3, i18n.Mark("TTL of the key after a failed renewal"), i18n.Sprintf("less than %s", lease*2/3), describeTTL(remaining))
	p.wire.Mend()
	sent := p.wire.Sent()
	time.Sleep(remaining)
	if p.wire.Sent() == sent {
		rt.observed = cause.NoRetry
	}
	time.Sleep(lease - remaining)
	rt.staysAlive(p.Context(), "after one failed renewal")
	rt.mustUnlock(p)
}
