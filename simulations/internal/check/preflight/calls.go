package preflight

import (
	"time"

	"redislocklab/simulations/internal/simulator/world"
)

// An Actor's methods return as soon as the lock sleeps, which it may do even before its first command. The checks use
// these methods instead, so that they don't read a result before the call has returned.

// acquire uses Lock if there is one, because a lock may renew its lease only then.
func (c *checks) acquire(a *world.Actor) {
	c.beginAcquire(a)
	c.finish(a)
}

func (c *checks) beginAcquire(a *world.Actor) {
	if c.seen.Waits {
		a.Lock(world.TTL, world.TTL)
	} else {
		a.TryLock(world.TTL)
	}
}

func (c *checks) tryLock(a *world.Actor, ttl time.Duration) {
	a.TryLock(ttl)
	c.finish(a)
}

// unlock releases the lock if the process has acquired it. Other processes need not be able to call Unlock.
func (c *checks) unlock(a *world.Actor) {
	if c.entered(a) {
		a.Unlock()
		c.finish(a)
	}
}

// finish gives the process's call half a lease to return.
func (c *checks) finish(a *world.Actor) { c.advanceWhile(world.TTL/2, a.InCall) }

// advanceWhile lets time pass while the condition is true, up to the limit. Its steps are short, because the checks
// rely on how much of a new lease is left afterwards.
//
// It also stops after too many commands, because a lock that polls with time.After(100) would take minutes to simulate.
// Commands are counted only between steps, so the steps begin at a microsecond and double until they reach their full length.
func (c *checks) advanceWhile(limit time.Duration, condition func() bool) {
	const fullStep, commandsPerMillisecond = 10 * time.Millisecond, 2
	maxCommands := c.Trace().Commands() + commandsPerMillisecond*int(limit.Milliseconds())
	for passed := time.Duration(0); passed < limit && condition() && c.Trace().Commands() < maxCommands; {
		step := min(passed+time.Microsecond, fullStep-passed%fullStep)
		c.Advance(step)
		passed += step
	}
}
