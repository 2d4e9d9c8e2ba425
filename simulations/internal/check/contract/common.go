package contract

import (
	"regexp"
	"time"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/support/i18n"
)

// commonContract has the rules of every lock.
var commonContract = []Rule{
	{"acquire, release and acquire again", i18n.Mark("A free lock can be acquired and released, and then the same process or another one can acquire it again."), General, (*ruleTest).takeAndRelease},
	{"acquire again after expiry", i18n.Mark("After the lease expires, the same process or another one can acquire the lock."), General, (*ruleTest).acquireAfterExpiry},
	{"false while another process holds it", i18n.Mark("While another process holds the lock, TryLock returns false and does not change the lease."), General, (*ruleTest).falseWhenTaken},
	{"two names", i18n.Mark("Locks with different names do not affect each other."), General, (*ruleTest).twoNames},
	{"many locks on one client", i18n.Mark("One client can hold many locks; each *Lock is one holder."), General, (*ruleTest).manyLocks},
	{"a shared lock", i18n.Mark("If goroutines share a *Lock, only one of them acquires it, and that one can release it."), Shared, (*ruleTest).sharedLock},
	{"no connection", i18n.Mark("Without a connection, TryLock returns false and an error."), General, (*ruleTest).noConnection},

	{"the key and its TTL", i18n.Mark("The lock is one key, lock:{name}. It has the requested TTL, only its holder changes it, and Unlock deletes it."), Convention, (*ruleTest).keyAndTTL},
	{invalidArguments, i18n.Mark("For a nil client, an empty name, a name with braces, or a TTL under 1ms, a call returns ErrInvalid and sends nothing."), Convention, (*ruleTest).badInput},
	{"unlock without lock", i18n.Mark("Unlock of a lock that is not held, or was already released, returns ErrNotHeld and sends nothing."), Convention, (*ruleTest).notHeld},
	{"lock twice", i18n.Mark("TryLock on a *Lock that holds the lock returns ErrHeld and sends nothing, and the lock stays held."), Convention, (*ruleTest).alreadyHeld},
	{"unlock after expiry", i18n.Mark("If the lease has expired, Unlock returns ErrNotHeld. Then the *Lock can acquire the lock again."), Convention, (*ruleTest).expired},
	{"almost the same token", i18n.Mark("Unlock compares the whole token. If one character differs, it leaves the key alone and returns ErrNotHeld."), Convention, (*ruleTest).wholeToken},
	{"a new token", i18n.Mark("Every acquisition has a new, random token, even on the same *Lock."), Convention, (*ruleTest).newToken},
	{"a command sent twice", i18n.Mark("If the client sends a command twice, TryLock recognizes its own token and returns true."), Convention, (*ruleTest).sentTwice},
	{"a key of another type", i18n.Mark("If the key has another type, TryLock returns an error and does not change the key."), Convention, (*ruleTest).wrongType},
	{"unlock without a connection", i18n.Mark("If Unlock cannot reach Redis, it returns the error, and the lock still counts as held."), Convention, (*ruleTest).unlockWhileCut},
	{"lost reply to unlock", i18n.Mark("After a lost reply, Unlock can be called again, and the key is then deleted."), Convention, (*ruleTest).unlockReplyLost},
	{busy, i18n.Mark("A call that overlaps another call on the same *Lock returns ErrBusy and sends nothing."), Convention, (*ruleTest).busy},
	{manyGoroutines, i18n.Mark("If many goroutines share a lock, only one at a time is in the critical section."), Convention, (*ruleTest).concurrentUse},
	{manyGoroutinesThatUnlock, i18n.Mark("A goroutine may release what another one acquired. The only errors are ErrHeld, ErrBusy and ErrNotHeld."), Convention, (*ruleTest).unlockByOthers},
}

// plainContract has the additional rule of a lock without Lock(ctx, ttl) and Context(). The others release the
// lock regardless of the context of Unlock.
var plainContract = []Rule{
	{"unlock with an ended context", i18n.Mark("If its context is already done, Unlock sends nothing, and the lock stays held."), Convention, (*ruleTest).unlockEnded},
}

func (rt *ruleTest) takeAndRelease() {
	p := rt.process()
	rt.mustLock(p, longLease)
	rt.mustUnlock(p)
	rt.mustLock(p, longLease, "by the same process after Unlock")
	rt.mustUnlock(p)
	other := rt.process()
	rt.mustLock(other, longLease, "by another process after Unlock")
	rt.mustUnlock(other)
}

// acquireAfterExpiry disconnects the holder, so that the lease also expires if the lock renews it. Whether the
// holder's Unlock then returns an error is a convention. But if an unexpected error of Unlock leaves the *Lock
// unusable, the failure names that error, because it is the cause.
func (rt *ruleTest) acquireAfterExpiry() {
	p, other := rt.process(), rt.process()
	rt.mustLock(p, briefLease)
	p.wire.Cut()
	time.Sleep(rt.subject.LeaseOf(briefLease) + settleTime)
	p.wire.Mend()
	unlockErr := p.Unlock(rt.ctx)
	taken, err := p.TryLock(rt.ctx, longLease)
	if err != nil && unlockErr != nil {
		rt.isError(unlockErr, rt.errs.NotHeld, i18n.Mark("Unlock after the end of the lease"))
	}
	rt.hasAcquired(p, taken, err, "TryLock by the same process after the end of the lease")
	rt.mustUnlock(p)
	rt.mustLock(other, longLease, "by another process after that")
	rt.mustUnlock(other)
}

func (rt *ruleTest) falseWhenTaken() {
	a, b := rt.process(), rt.process()
	rt.mustLock(a, longLease/2)
	rt.mustNotLock(b)
	remaining, limit := rt.remaining(), rt.subject.LeaseOf(longLease/2)
	rt.check(remaining <= limit, i18n.Mark("TTL of the key after a refused TryLock"), i18n.Sprintf("at most %s", limit), describeTTL(remaining))
	_ = b.Unlock(rt.ctx)
	rt.mustNotLock(b, "after Unlock by a process that does not hold the lock")
	rt.mustUnlock(a)
	rt.mustLock(b, longLease, "by another process after Unlock")
	rt.mustUnlock(b)
	rt.mustNotBreakInAtDeadline()
}

func (rt *ruleTest) twoNames() {
	a, b := rt.process(), rt.processFor(rt.name+", another")
	rt.mustLock(a, longLease)
	rt.mustLock(b, longLease, "while a lock with another name is held")
	rt.mustUnlock(a)
	rt.mustUnlock(b)
}

func (rt *ruleTest) manyLocks() {
	client := rt.connect()
	rt.transcript.recordCommands("A", client)
	var locks []*process
	for _, name := range []string{"", " 2", " 3", " 4", " 5"} {
		l := rt.lockOf(client, rt.name+name)
		rt.mustLock(l, longLease, "while the same client holds locks with other names")
		locks = append(locks, l)
	}
	rt.mustNotLock(rt.lockOf(client, rt.name), "while another *Lock with the same name and client holds the lock")
	for _, l := range locks {
		rt.mustUnlock(l)
	}
}

// sharedLock accepts false as well as any error. concurrentUse has the same question for real goroutines, whose
// order differs from run to run.
func (rt *ruleTest) sharedLock() {
	p, other := rt.process(), rt.process()
	rt.mustLock(p, longLease)
	taken, err := rt.tryWhileHeld(p, longLease, "a second TryLock on the same *Lock")
	if taken {
		rt.observed = cause.Reentrant
	}
	rt.check(!taken, "a second TryLock on the same *Lock, as by another goroutine", i18n.Text("false or an error"), describeTry(taken, err))
	rt.mustUnlock(p, "by the holder, after a second TryLock on the same *Lock")
	rt.mustLock(other, longLease, "by another process after Unlock")
	rt.mustUnlock(other)
}

func (rt *ruleTest) noConnection() {
	p := rt.process()
	p.wire.Cut()
	taken, err := p.TryLock(rt.ctx, longLease)
	rt.admitted = taken
	rt.check(!taken && err != nil, "TryLock without a connection", i18n.Text("false and an error"), describeTry(taken, err))
}

func (rt *ruleTest) keyAndTTL() {
	p := rt.process()
	rt.mustLock(p, lease)
	rt.equal([]string{rt.key()}, rt.keys(), i18n.Mark("keys in Redis"))
	value := rt.observer.Get(rt.ctx, rt.key()).Val()
	rt.mustNotLock(rt.process())
	rt.hasValue(value, i18n.Mark("value of the key after a refused TryLock"))
	rt.mustUnlock(p)
	rt.leavesNoKey("after Unlock")
	for _, ttl := range []time.Duration{lease, time.Minute} {
		rt.mustLock(p, ttl)
		rt.hasTTL(ttl, i18n.Mark("TTL of the key"))
		rt.mustUnlock(p)
	}

	taken, err := p.TryLock(rt.ctx, time.Millisecond) // the minimum
	rt.notError(err, rt.errs.Invalid, "TryLock with a TTL of 1ms")
	remaining := rt.remaining()
	rt.check(remaining <= time.Millisecond, i18n.Mark("TTL of the key"), i18n.Text("at most 1ms"), describeTTL(remaining))
	if taken {
		_ = p.Unlock(rt.ctx) // the lease may have expired
	}
}

func (rt *ruleTest) notHeld() {
	p, other := rt.process(), rt.process()
	rt.mustLock(other, lease)
	rt.isError(p.Unlock(rt.ctx), rt.errs.NotHeld, "Unlock by a process that does not hold the lock")
	rt.sendsNothing(p.wire, 0, "Unlock by a process that does not hold the lock")
	rt.mustNotLock(p)
	rt.isError(p.Unlock(rt.ctx), rt.errs.NotHeld, "Unlock after TryLock has returned false")
	rt.mustUnlock(other)

	rt.mustLock(p, lease)
	rt.mustUnlock(p)
	sent := p.wire.Sent()
	rt.isError(p.Unlock(rt.ctx), rt.errs.NotHeld, "second Unlock")
	rt.sendsNothing(p.wire, sent, "the second Unlock")
}

func (rt *ruleTest) alreadyHeld() {
	p := rt.process()
	rt.mustLock(p, lease)
	sent := p.wire.Sent()
	taken, err := p.TryLock(rt.ctx, lease)
	rt.isError(err, rt.errs.Held, "TryLock on a *Lock that already holds the lock")
	rt.equal(false, taken, "TryLock on a *Lock that already holds the lock")
	rt.sendsNothing(p.wire, sent, "TryLock on a *Lock that already holds the lock")
	rt.mustUnlock(p)
}

// expired disconnects the holder, so that the lease also expires if the lock renews it.
func (rt *ruleTest) expired() {
	p, neighbour := rt.process(), rt.processFor(rt.name+", another")
	rt.mustLock(p, shortLease)
	rt.mustLock(neighbour, longLease) // no renewal is due, because other rules check those
	p.wire.Cut()
	time.Sleep(shortLease + settleTime)
	p.wire.Mend()
	rt.isError(p.Unlock(rt.ctx), rt.errs.NotHeld, i18n.Mark("Unlock after the end of the lease"))
	rt.mustUnlock(neighbour, "of a lock with another name")
	rt.mustLock(p, lease, "after the end of the lease")
	rt.mustUnlock(p)
}

func (rt *ruleTest) wrongType() {
	what := i18n.Mark("TryLock while the key has another type")
	rt.noError(rt.observer.RPush(rt.ctx, rt.key(), "not a lock").Err(), "RPUSH")
	p := rt.process()
	taken, err := p.TryLock(rt.ctx, lease)
	rt.equal([]string{"not a lock"}, rt.observer.LRange(rt.ctx, rt.key(), 0, -1).Val(), i18n.Mark("value of a key of another type after TryLock"))
	rt.noError(rt.observer.Del(rt.ctx, rt.key()).Err(), "DEL")
	rt.check(!taken, what, "false", describeTry(taken, err))
	rt.mustLock(p, lease)
	if err == nil {
		rt.tokenInKey() // a lock without a token never reads its key, so the rule does not apply
	}
	rt.mustUnlock(p)
	if !rt.hasNoToken {
		rt.check(err != nil && wrongType.MatchString(err.Error()), what, i18n.Text("false and the error WRONGTYPE"), describeTry(taken, err))
	}
}

// wrongType matches the errors of Redis for a key of another type; the second one is from DELEX.
var wrongType = regexp.MustCompile("WRONGTYPE|string type")

func (rt *ruleTest) unlockWhileCut() {
	p := rt.process()
	p.wire.Cut()
	_, err := p.TryLock(rt.ctx, lease)
	rt.isError(err, ErrCut, "TryLock without a connection")
	p.wire.Mend()
	rt.mustLock(p, lease)
	p.wire.Cut()
	for i, what := range []string{"Unlock without a connection", i18n.Mark("a second Unlock after the first one has failed")} {
		err := p.Unlock(rt.ctx)
		if i > 0 && matches(err, rt.errs.NotHeld) {
			rt.observed = cause.ForgetsToken
		}
		rt.isError(err, ErrCut, what)
		rt.notError(err, rt.errs.NotHeld, what)
	}
	_, err = p.TryLock(rt.ctx, lease)
	rt.isError(err, rt.errs.Held, "TryLock after Unlock could not reach Redis")
	p.wire.Mend()
	rt.mustUnlock(p, "after the connection is back")
	rt.leavesNoKey("after Unlock")
}

// unlockReplyLost loses the reply to the first command of Unlock, and calls Unlock again if it returns an error.
// The result is then ErrNotHeld, or nil if the first command only compared the token. The first Unlock succeeds
// if it can do without that reply. It may also return ErrNotHeld, but only if it has asked Redis again.
func (rt *ruleTest) unlockReplyLost() {
	p := rt.process()
	requests := countRequests(p.client)
	rt.mustLock(p, lease)
	requests.Store(0)
	p.wire.LoseReply()
	if err := p.Unlock(rt.ctx); err != nil {
		if retried := requests.Load() > 1; !retried || !matches(err, rt.errs.NotHeld) {
			rt.isError(err, ErrCut, "Unlock whose reply is lost")
		}
		if err := p.Unlock(rt.ctx); err != nil {
			rt.isError(err, rt.errs.NotHeld, "Unlock after one whose reply was lost")
		}
	}
	rt.leavesNoKey("after Unlock")
	rt.mustLock(p, lease)
	rt.mustUnlock(p)
}
