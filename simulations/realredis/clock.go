package realredis

import (
	"sync"
	"time"

	"redislocklab/simulations/world"
)

// realTime is the clock of a world on real servers. It never stops, so the world counts as blocked when
// nothing has happened for a while.
type realTime struct {
	lease time.Duration // the real duration of world.TTL
	due   time.Duration // the planned time of the latest event
	delay time.Duration // the largest delay of an event, beyond tolerance

	missed string // why the run has missed a premise of its race; "": it has not

	mu         sync.Mutex
	lastAction time.Time
}

const (
	idleAfter     = 10 * time.Millisecond  // without an action, the world counts as blocked
	callIdleAfter = 100 * time.Millisecond // the same, while a call should return
	tolerance     = 100 * time.Millisecond // an event may be so late
)

// Lease returns the recommended lease for a race in real time. For a race in which a process waits, it is
// long compared to the half second within which a free lock must reach a waiter.
func Lease(s world.Scenario) time.Duration {
	if s.Waits {
		return world.TTL
	}
	return world.TTL / 10
}

func (r *realTime) Scaled(d time.Duration) time.Duration {
	return time.Duration(float64(d) * float64(r.lease) / float64(world.TTL))
}

// After returns when the event is due that follows the latest one after d. Delays up to tolerance do not
// accumulate.
func (r *realTime) After(now, d time.Duration) time.Duration {
	r.delay = max(r.delay, now-tolerance-r.due)
	r.due = max(r.due, now-tolerance) + d
	return r.due
}

// MissPremise is called by the world.
func (r *realTime) MissPremise(reason string) { r.missed = reason }

func (r *realTime) Slack() time.Duration { return tolerance }
func (r *realTime) Rest() time.Duration  { return idleAfter }

func (r *realTime) Touch() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.lastAction = time.Now()
}

// Still blocks until no process runs, and either one can be scheduled or nothing has happened for a while.
func (r *realTime) Still(now func() world.Activity) {
	for ; ; time.Sleep(time.Millisecond / 4) {
		a := now()
		limit := idleAfter
		if a.Calls {
			limit = callIdleAfter
		}
		if !a.Acts && (a.Waits || r.idleFor() > limit) {
			return
		}
	}
}

func (r *realTime) idleFor() time.Duration {
	r.mu.Lock()
	defer r.mu.Unlock()
	return time.Since(r.lastAction)
}
