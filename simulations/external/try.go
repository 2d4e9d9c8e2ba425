package external

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/i18n"
)

// CheckTry refuses a program whose "try" does not use the server of the lab, or waits for the lock: each run would then
// take as long as the wait. It uses the lock in real time.
func (p *Program) CheckTry(connect func() redis.UniversalClient) {
	const name, lease = "invoice", 10 * time.Second
	lock, ctx := p.RealTime(), context.Background()
	holder := lock.As(0).New(connect(), name)
	first := p.inRealTime[0]
	first.hasSent.Store(false) // clients may send something when they connect
	acquired, err := holder.TryLock(ctx, lease)
	if !first.hasSent.Load() {
		reason := i18n.Text("the program sent nothing to REDIS_URL")
		if err != nil {
			reason = i18n.Sprintf("the program sent nothing to REDIS_URL: %s", err)
		}
		first.refuse(failure(reason))
	}
	if !acquired {
		return
	}
	other := lock.As(1).New(connect(), name)
	if alwaysWaits(first.slowness*callPatience, func() { _, _ = other.TryLock(ctx, lease) }) {
		p.inRealTime[1].refuse(failure(i18n.Text(`the program waits in "try", which must return false at once if another process holds the lock`)))
	}
	_ = holder.Unlock(ctx)
}

// alwaysWaits reports whether a call does not return within patience, or takes long each time. A single call may be
// slow because the program is still loading, or because the machine is busy.
func alwaysWaits(patience time.Duration, call func()) bool {
	const repetitions, long = 3, time.Second
	for range repetitions {
		began, returned := time.Now(), make(chan struct{})
		go func() {
			defer close(returned)
			call()
		}()
		select {
		case <-returned:
		case <-time.After(patience):
			return true
		}
		if time.Since(began) < long {
			return false
		}
	}
	return true
}
