package waiters

import (
	"context"
	"time"
)

// sleeping extends stage 3 with a waiter that is never woken by a release.
type sleeping struct{ base }

// Lock sleeps until the holder's lease expires and then tries again.
func (l sleeping) Lock(ctx context.Context, ttl time.Duration) error {
	for {
		if taken, err := l.TryLock(ctx, ttl); taken || err != nil {
			return err
		}
		left, err := l.client.PTTL(ctx, l.key).Result()
		if err != nil {
			return err
		}
		select {
		case <-time.After(max(left, time.Millisecond)):
		case <-ctx.Done(): // the timeout expired
			return ctx.Err()
		}
	}
}
