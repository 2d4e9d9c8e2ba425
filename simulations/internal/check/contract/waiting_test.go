package contract

import (
	"context"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/locks"
	blocking "redislocklab/stage4_blocking"
)

// constantLease ignores the TTL that it is given.
type constantLease struct {
	lock  *blocking.Lock
	lease time.Duration
}

func (l constantLease) TryLock(ctx context.Context, _ time.Duration) (bool, error) {
	return l.lock.TryLock(ctx, l.lease)
}
func (l constantLease) Lock(ctx context.Context, _ time.Duration) error {
	return l.lock.Lock(ctx, l.lease)
}
func (l constantLease) Unlock(ctx context.Context) error { return l.lock.Unlock(ctx) }

func TestCrashedHolderMayHaveAConstantLease(t *testing.T) {
	const rule = "wait: crashed holder"
	for _, lease := range []time.Duration{500 * time.Millisecond, 30 * time.Second} {
		subject := locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
			return constantLease{blocking.New(client, name), lease}
		}}
		broken, _ := firstBroken(t, subject, rule)
		require.Equal(t, rule, broken, "for a lease of 1s, the waiter is too early or too late")

		subject.Lease = func(time.Duration) time.Duration { return lease }
		broken, failure := firstBroken(t, subject, rule)
		require.Empty(t, broken, failure)
	}
}
