package articles

import (
	"context"
	"time"
)

// pause is the time between two attempts. The article names the constant without its value.
const pause = 100 * time.Millisecond

// blockForever is article 3, the lock that is meant to wait without a limit: it tries, sleeps, and tries
// again, until it has the lock or Redis returns an error. All waiters sleep equally long, so those that
// start together also retry together.
//
// In Java, another thread can interrupt the sleeping thread. Go has no equivalent.
type blockForever struct{ try }

func (l *blockForever) Lock(ctx context.Context, ttl time.Duration) error {
	for {
		if taken, err := l.TryLock(ctx, ttl); taken || err != nil {
			return err
		}
		time.Sleep(pause)
	}
}
