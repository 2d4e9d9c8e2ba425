package waiters

import (
	"context"
	"time"
)

// waking extends stage 3 with a release that wakes all waiters.
type waking struct{ base }

// Lock tries again whenever a message arrives or the lease expires.
func (l waking) Lock(ctx context.Context, ttl time.Duration) error {
	subscription := l.client.Subscribe(ctx, l.key+":free")
	defer subscription.Close()
	// Redis confirms SUBSCRIBE with an event, which triggers another
	// attempt in case the holder unlocked just before we were listening.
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
		case <-time.After(max(left, time.Millisecond)): // lease expired
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// Unlock releases the lock and wakes all waiters, even if ctx is done.
func (l waking) Unlock(ctx context.Context) error {
	ctx = context.WithoutCancel(ctx)
	if err := l.Locker.Unlock(ctx); err != nil { // stage 3's Unlock
		return err
	}
	return l.client.Publish(ctx, l.key+":free", "").Err()
}
