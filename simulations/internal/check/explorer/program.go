package explorer

import (
	"context"
	"errors"
	"time"

	"redislocklab/simulations/internal/check/preflight"
	"redislocklab/simulations/internal/simulator/world"
)

const (
	ttl       = world.TTL
	shortTTL  = 2 * time.Second // it ends before the first renewal of a lease of ttl
	waitLimit = 15 * time.Second
)

// program is what each process does: it acquires the lock, and waits for it if it can; it writes, which
// is its work; it releases the lock. After an error other than a timeout, it does not know who owns the
// lock. Then it tries once more, and after a second error it unlocks. See also Bounds.UnlockOnce.
func program(p *world.Process, lock preflight.Result, bounds Bounds) {
	p.NoWaiting = bounds.NoWaiting
	err := firstAttempt(p, lock)
	if uncertain(err) {
		err = acquire(p)
	}
	if !p.Acquired() && !uncertain(err) {
		return
	}
	p.Write()
	if uncertain(p.Unlock()) && !bounds.UnlockOnce {
		_ = p.Unlock()
	}
}

// worked reports whether a holder has worked for as long as it may without an expiry, which is enough for one renewal.
func worked(a world.ProcessView, now time.Duration, lock preflight.Result) bool {
	return now-a.Entered >= lock.Lease*3/10
}

// firstAttempt asks for a shorter lease if its request will be late, because only then can that request shorten the
// lease of the next attempt. This is tried for locks with a watchdog, whose holders rely on keeping their lease.
func firstAttempt(p *world.Process, lock preflight.Result) error {
	if lock.Renews && p.StartsLate() {
		return p.TryLock(shortTTL)
	}
	return acquire(p)
}

func acquire(p *world.Process) error {
	if p.Waits() {
		return p.Lock(ttl, waitLimit)
	}
	return p.TryLock(ttl)
}

// uncertain tells whether the process does not know the outcome of its call.
func uncertain(err error) bool { return err != nil && !errors.Is(err, context.DeadlineExceeded) }
