package preflight

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/locks"
)

// checks examine a lock in one world, in which A, B and C use it one after the other.
type checks struct {
	*world.World
	subject locks.Subject
	seen    *Result

	stolen bool // B's attempt broke a promise while A held the lock
}

// run makes one check after another, until the result is clear.
func (c *checks) run() {
	for _, check := range []func() (next bool){
		c.checkAcquire, c.checkKeyName, c.detectRenewal, c.checkHandoff, c.checkRelease, c.detectRounding, c.checkSilence,
	} {
		if !check() {
			return
		}
	}
}

// checkTryLock checks that TryLock can acquire the free lock. The other checks begin with Lock if there is one, and would
// blame Unlock for a later TryLock that fails.
func (c *checks) checkTryLock() {
	c.tryLock(c.A, world.TTL)
	c.requireEntered()
}

// checkAcquire checks that A can acquire the free lock.
func (c *checks) checkAcquire() (next bool) {
	c.acquire(c.A)
	return c.requireEntered()
}

// requireEntered reports whether A has acquired the free lock. If it hasn't, the lock does not work.
func (c *checks) requireEntered() bool {
	if c.Lacks() != "" {
		return false
	}
	if !c.entered(c.A) {
		c.unsound(cause.CannotAcquire, i18n.Text("no process can acquire the lock, although it is free"))
		return false
	}
	return true
}

// checkKeyName checks that the lock is where the subject says.
func (c *checks) checkKeyName() (next bool) {
	if dump := c.Redis[0].Dump(); c.last().Owner == "" && dump != "" {
		key, _, _ := strings.Cut(dump, " ")
		c.seen.unclearKey(i18n.Sprintf("the lock's key is not %s, but it may be %s; set Subject.Key", c.subject.KeyOf("order"), key))
		return false
	}
	if c.Broken() != nil { // it has sent no command
		c.seen.decide(verdict.Of(c.World))
		return false
	}
	return true
}

// checkLease checks that the lease is the TTL of the key. A key without a TTL, or with a longer one, may have its
// lease elsewhere, as in its value. Then the lock becomes free after a crash.
func (c *checks) checkLease() {
	c.acquire(c.A)
	if !c.entered(c.A) {
		return // checkAcquire says why
	}
	if last := c.last(); last.Ends > 0 && last.Ends-last.At <= c.Stretched(world.TTL+time.Second) {
		return
	}
	c.A.Kill()
	c.Advance(world.TTL + time.Second)
	c.tryLock(c.B, world.TTL)
	if c.entered(c.B) && !c.admitsAnother() {
		c.seen.unclearKey(i18n.Text("the lock's lease is not its key's TTL"))
	}
}

// detectRenewal finds out whether the lock sends commands while A only works.
func (c *checks) detectRenewal() (next bool) {
	sent := c.Trace().Commands()
	c.Advance(world.TTL * 8 / 10)
	c.seen.Renews = c.Trace().Commands() > sent
	return true
}

// checkHandoff checks that the key shows its new owner when A releases the lock to B, which waits.
func (c *checks) checkHandoff() (next bool) {
	held := c.look()
	c.beginAcquire(c.B)
	c.advanceWhile(oracle.Promptly, c.B.InCall) // a waiter that takes longer for an attempt breaks bounded-wait anyway
	early := c.entered(c.B)
	if !early && c.subject.Admission == nil && addsOwner(held, c.look()) {
		c.seen.unclearKey(i18n.Text("the lock's key also lists processes that do not hold it"))
		return false
	}
	c.stolen = len(c.Violations()) > 0
	c.A.Unlock()
	c.Advance(time.Second) // A's lease would not have ended yet
	if !early && c.entered(c.B) && c.Broken() != nil {
		c.seen.unclearKey(i18n.Text("Unlock hands the lock to a waiter, but the key does not show the new owner"))
		return false
	}
	return true
}

// checkRelease checks that the key does not exist while the lock is free.
func (c *checks) checkRelease() (next bool) {
	c.finish(c.A)
	c.finish(c.B)
	if !c.entered(c.B) {
		c.tryLock(c.B, world.TTL)
	}
	c.unlock(c.B)
	if c.last().Owner == "" {
		return true
	}
	if c.stolen { // that explains the key
		return false
	}
	c.tryLock(c.C, world.TTL)
	if c.entered(c.C) {
		c.seen.unclearKey(i18n.Text("the key still exists when the lock is free, and it does not show the owner"))
	}
	return false
}

// detectRounding finds out whether the lease differs from the TTL that was asked for.
func (c *checks) detectRounding() (next bool) {
	const fractional = world.TTL + 700*time.Millisecond
	began := time.Now()
	c.tryLock(c.C, fractional)
	if held := c.look(); held != nil && !held.Ends.IsZero() {
		start := held.Ends.Add(-fractional) // without rounding, this is during the call
		c.seen.Odd = began.Sub(start) > time.Millisecond || time.Until(start) > time.Millisecond
	}
	c.unlock(c.C)
	return true
}

// checkSilence checks that a released lock sends nothing more. One that can be waited for may still have a waiter.
func (c *checks) checkSilence() (next bool) {
	if late := c.idleEvents(); !c.seen.Waits && faultsim.SendsForLock(late, "order", c.subject.KeyOf("order")) {
		c.unsound(cause.SendsAfterRelease, i18n.Text("the lock still sends commands after its release"))
	}
	return false
}

// checkRefusal replaces the result of checkSilence if a process that has never held the lock sends commands too.
func (c *checks) checkRefusal() {
	c.tryLock(c.A, world.TTL)
	c.tryLock(c.B, world.TTL)
	c.unlock(c.A)
	late := slices.DeleteFunc(slices.Clone(c.idleEvents()), func(e trace.Event) bool { return e.Actor != c.B.Name })
	if !c.entered(c.B) && faultsim.SendsForLock(late, "order", c.subject.KeyOf("order")) {
		c.unsound(cause.SendsAfterRelease, i18n.Text("the lock still sends commands after TryLock was refused"))
	}
}

// idleEvents lets two leases pass, and returns the events of the second one.
func (c *checks) idleEvents() trace.Trace {
	c.Advance(world.TTL + time.Second) // until a watchdog has noticed the release
	before := len(c.Trace())
	c.Advance(world.TTL)
	return c.Trace()[before:]
}

// look returns what the key of the lock holds; nil: it does not exist.
func (c *checks) look() *oracle.Held { return c.Redis[0].Look(c.subject.KeyOf("order")) }

// unsound decides that the lock does not work, unless something else has decided the run before. why is "" if no
// decision depends on it.
func (c *checks) unsound(why cause.Cause, text string) {
	undecided := c.Broken() == nil && c.Lacks() == ""
	c.Unsound(text)
	report := verdict.Of(c.World)
	if undecided {
		report.Cause = why
		// The oracle repeats this event at every step of advanceWhile, and it explains nothing here.
		report.Trace = slices.DeleteFunc(slices.Clone(report.Trace), func(e trace.Event) bool { return e.Kind == trace.StillFree })
	}
	c.seen.decide(report)
}

// last is the last event. It has the owner and the end of the lease.
func (c *checks) last() (e trace.Event) {
	if tr := c.Trace(); len(tr) > 0 {
		e = tr[len(tr)-1]
	}
	return e
}

// entered reports whether the process has ever entered the critical section.
func (c *checks) entered(a *world.Actor) bool {
	return slices.ContainsFunc(c.Trace(), func(e trace.Event) bool { return e.Kind == trace.Entered && e.Actor == a.Name })
}

// checkUse checks that B can acquire the lock after A has used it alone, and that the key does not remain then.
func (c *checks) checkUse() {
	c.acquire(c.A)
	if !c.entered(c.A) {
		return // checkAcquire says why
	}
	c.unlock(c.A)
	c.Advance(oracle.Promptly)
	stays := c.look() != nil
	c.tryLock(c.B, world.TTL)
	switch {
	case c.Lacks() != "":
	case c.A.InCall():
		c.unsound(cause.UnlockHangs, i18n.Text("Unlock does not return"))
	case !c.entered(c.B):
		c.unsound(cause.DoesNotRelease, i18n.Text("Unlock does not release the lock"))
	case stays && c.subject.Admission == nil && !c.admitsAnother():
		c.seen.unclearKey(i18n.Text("the key still exists when the lock is free, and it does not show the owner"))
	}
}

// admitsAnother reports whether C can acquire the lock, too, while B holds it. If it can, the lock is broken, and that
// explains what is strange about its key.
func (c *checks) admitsAnother() bool {
	c.tryLock(c.C, world.TTL)
	return c.C.Inside()
}

// addsOwner reports whether a key has a new part that can identify a process, as in a queue. Small numbers are
// counters.
func addsOwner(before, after *oracle.Held) bool {
	if before == nil || after == nil {
		return false
	}
	for part, value := range after.Parts {
		_, known := before.Parts[part]
		if _, err := strconv.ParseInt(value, 10, 16); !known && err != nil {
			return true
		}
	}
	return false
}
