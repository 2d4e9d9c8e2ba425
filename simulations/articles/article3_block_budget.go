package articles

import (
	"context"
	"math"
	"time"
)

// blockBudget is article 3, the lock that waits with a time limit. The faults: only the sleeps count, so
// each call to Redis prolongs the wait; and the last sleep begins at the limit, with no attempt after it.
type blockBudget struct{ try }

// Lock polls until its total sleep time reaches ctx's timeout.
func (l *blockBudget) Lock(ctx context.Context, ttl time.Duration) error {
	for left := timeLimit(ctx); left >= 0; left -= pause {
		if taken, err := l.TryLock(ctx, ttl); taken || err != nil {
			return err
		}
		time.Sleep(pause)
	}
	return context.DeadlineExceeded
}

// timeLimit returns the time until the deadline in whole milliseconds, and at most what a Java int can hold.
func timeLimit(ctx context.Context) time.Duration {
	const longest = math.MaxInt32 * time.Millisecond
	if deadline, ok := ctx.Deadline(); ok {
		return min(time.Until(deadline).Round(time.Millisecond), longest)
	}
	return longest
}
