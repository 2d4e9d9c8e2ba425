package waiters

import (
	"context"
	"time"
)

// waking is stage 3 with a release that wakes all waiters.
type waking struct{ base }

// Lock sleeps until a message arrives, and then tries again.
func (l waking) Lock(ctx context.Context, ttl time.Duration) error {
	subscription := l.client.Subscribe(ctx, l.key+":free")
	defer subscription.Close()
	// Redis confirms SUBSCRIBE with an event, so we try once more then:
	// the holder may have unlocked just before we were listening.
	events := subscription.ChannelWithSubscriptions()
	for {
		if taken, err := l.TryLock(ctx, ttl); taken || err != nil {
			return err
		}
		left, err := l.client.PTTL(ctx, l.key).Result()
		if err != nil {
			return err
		}
		select {
		case <-events:
		case <-time.After(max(left, time.Millisecond)): // after a crash
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// Unlock releases the lock, even if ctx has ended, and wakes all waiters.
func (l waking) Unlock(ctx context.Context) error {
	ctx = context.WithoutCancel(ctx)
	if err := l.Locker.Unlock(ctx); err != nil { // Unlock of stage 3
		return err
	}
	return l.client.Publish(ctx, l.key+":free", "").Err()
}
