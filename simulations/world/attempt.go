package world

import (
	"math"
	"slices"
	"time"

	"redislocklab/simulations/judge"
)

// attempt is the current attempt of a process to acquire the lock. A lease may end one TTL after it began, however late
// the commands reach Redis. TryLock is one attempt. In Lock, waiting must not shorten the lease, so the attempt begins
// with the first command that finds the lock free.
type attempt struct {
	began time.Duration
	ready time.Duration // when the process was ready to send its latest command
}

const notBegun time.Duration = math.MaxInt64

// trackAttempt is called when a command of the process reaches Redis.
func (a *Actor) trackAttempt() {
	if owner := a.world.judge.Owner(); a.holder.Waits && owner != nil && owner != &a.holder {
		a.attempt.began = notBegun
	} else {
		a.attempt.began = min(a.attempt.began, a.attempt.ready)
	}
}

// AttemptBegan tells the judge from when the lease of h may count.
func (d baseDriver) AttemptBegan(h *judge.Holder) time.Duration {
	index := slices.IndexFunc(d.world.actors, func(a *Actor) bool { return &a.holder == h })
	return d.world.actors[index].attempt.began
}
