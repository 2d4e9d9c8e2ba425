package contract

import "time"

// On the simulated clock, settleTime passes only when all goroutines are blocked. In real time, a busy machine may
// need longer, so a rule also waits for the condition that it relies on.

// patience is how long a rule waits for a condition in real time. It is shorter than longLease.
const patience = 5 * time.Second

// inRealTime reports whether the caller is outside a synctest bubble, whose clock begins in the year 2000.
func inRealTime() bool { return time.Now().Year() > 2000 }

// waitersLease returns the lease of a holder that must outlast settleQueue.
func waitersLease() time.Duration {
	if inRealTime() {
		return longLease
	}
	return lease
}

// settle lets background calls run. It does not fail if the condition stays false, because the checks after it
// explain the problem better.
func settle(condition func() bool) {
	if inRealTime() {
		for end := time.Now().Add(patience); !condition() && time.Now().Before(end); {
			time.Sleep(time.Millisecond)
		}
	}
	time.Sleep(settleTime) // for commands that must not follow
}

// settleQueue lets so many waiters join the queue, which they do after they have subscribed. A lock whose queue has
// another name than in stage 4 gets the whole patience.
func (rt *ruleTest) settleQueue(waiters int) {
	settle(func() bool { return rt.observer.LLen(rt.ctx, rt.key()+":waiters").Val() == int64(waiters) })
}
