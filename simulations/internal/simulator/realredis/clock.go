package realredis

import (
	"sync"
	"time"

	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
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
func (r *realTime) Still(now func() faultsim.Activity) {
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

const (
	heartbeat    = 10 * time.Millisecond
	slowestReply = oracle.Promptly / 2 // a free lock needs two round trips to reach a waiter
)

// delays measures how long a busy machine has held up this process, and the replies of the servers. The clock of a run
// does not notice a delay that ends before the next event is due, but a watchdog or a waiter does.
type delays struct {
	mu           sync.Mutex
	lastBeat     time.Time
	longestStall time.Duration // of this process
	longestReply time.Duration
}

// measureDelays measures until stop is called.
func measureDelays() (d *delays, stop func()) {
	d = &delays{lastBeat: time.Now()}
	stopped := make(chan struct{})
	go func() {
		for {
			select {
			case <-time.After(heartbeat):
				d.beat()
			case <-stopped:
				return
			}
		}
	}()
	return d, func() { close(stopped) }
}

// reset forgets the delays so far.
func (d *delays) reset() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.lastBeat, d.longestStall, d.longestReply = time.Now(), 0, 0
}

func (d *delays) beat() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.longestStall = max(d.longestStall, time.Since(d.lastBeat)-heartbeat)
	d.lastBeat = time.Now()
}

// replied records the reply to a request that was sent at that time.
func (d *delays) replied(sent time.Time) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.longestReply = max(d.longestReply, time.Since(sent))
}

// exceed reports whether this process has stalled for longer than stall, or a reply has taken longer than reply.
func (d *delays) exceed(stall, reply time.Duration) bool {
	d.beat() // a stall may have ended just now
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.longestStall > stall || d.longestReply > reply
}
