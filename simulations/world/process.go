package world

import (
	"context"
	"time"

	"redislocklab/simulations/internal/sim"
	"redislocklab/simulations/locks"
)

// Process is an Actor as its program sees it. See World.ByStep.
type Process struct {
	actor *Actor
	token *sim.RunToken
}

// Waits reports whether its lock has Lock(ctx, ttl).
func (p *Process) Waits() bool {
	_, waits := p.actor.lock.(locks.Waiter)
	return waits
}

// StartsLate reports whether its first request will be late, on the only server of the lock. A program that
// has learned this may act differently, so it becomes part of the history.
func (p *Process) StartsLate() bool {
	process := p.actor.process
	if !process.StartsLate() || len(process.Clients) > 1 {
		return false
	}
	process.AddToHistory(p.actor.world.now(), "", "starts late")
	return true
}

// Inside reports whether it is in the critical section.
func (p *Process) Inside() bool { return p.actor.holder.Inside }

// TryLock tries to acquire the lock once.
func (p *Process) TryLock(ttl time.Duration) error {
	return p.actor.tryLock(p.token, p.actor.world.clock.argument(ttl))
}

// Lock waits for the lock, for at most timeLimit.
func (p *Process) Lock(ttl, timeLimit time.Duration) error {
	clock := p.actor.world.clock
	return p.actor.waitLock(p.token, clock.argument(ttl), clock.Scaled(timeLimit))
}

// Write changes the protected resource, if the process is in the critical section. Call it once at most.
func (p *Process) Write() {
	p.actor.write(p.token)
	p.actor.wrote = true
}

// Unlock releases the lock. A lock with Lock(ctx, ttl) gets a context that has ended, as if it were that of
// the wait: it must release all the same.
func (p *Process) Unlock() error {
	ctx := p.actor.ctx
	if p.Waits() {
		ended, cancel := context.WithCancel(ctx)
		cancel()
		ctx = ended
	}
	return p.actor.unlock(p.token, ctx)
}
