package world

import (
	"time"

	"redislocklab/simulations/locks"
)

// leaseClock is the clock of a run whose lock has a lease of its own, such as a constant. It stretches all times, so that
// what a race calls one TTL is one lease. Only the TTL that is passed to the lock stays as it is.
type leaseClock struct {
	Clock
	leaseOf func(ttl time.Duration) time.Duration
	stretch float64
}

func newLeaseClock(clock Clock, subject locks.Subject) leaseClock {
	ttl := clock.Scaled(TTL)
	return leaseClock{clock, subject.LeaseOf, float64(subject.LeaseOf(ttl)) / float64(ttl)}
}

func (c leaseClock) Scaled(d time.Duration) time.Duration { return c.stretched(c.Clock.Scaled(d)) }

func (c leaseClock) stretched(d time.Duration) time.Duration {
	return time.Duration(float64(d)*c.stretch + 0.5)
}

// argument returns what is passed to the lock for a TTL of a race.
func (c leaseClock) argument(ttl time.Duration) time.Duration { return c.Clock.Scaled(ttl) }

// Stretched returns how long a time is in this world, if the lock has a lease of its own: see locks.Subject.
func (w *World) Stretched(d time.Duration) time.Duration { return w.clock.stretched(d) }
