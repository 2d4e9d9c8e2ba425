package userlock

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/locks"
)

// unusableLock fails at its first use, for its cause.
type unusableLock struct {
	client redis.UniversalClient
	key    string
	why    cause.Cause
}

func (l unusableLock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	if l.why == cause.CannotAcquire {
		return false, nil
	}
	return l.client.SetNX(ctx, l.key, "held", ttl).Result()
}

func (l unusableLock) Unlock(context.Context) error { return nil }

func TestUnusableLockHasOneResult(t *testing.T) {
	for _, why := range []cause.Cause{cause.DoesNotRelease, cause.CannotAcquire} {
		s := sessionFor(t, "")
		s.subject = locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
			return unusableLock{client, name, why}
		}}
		c := concludeWithoutRules(s)
		require.Equal(t, only(judge.Sound), c.Broken, why)
		require.Equal(t, why, c.Violations[0].Cause)
		require.True(t, c.Unusable(), why)
		require.Len(t, slices.DeleteFunc(slices.Clone(c.Races), func(f Finding) bool { return !f.hasVerdict() }), 1, why)
		require.Empty(t, c.Scope(), why)
		require.Len(t, c.Guidance, 1, why)
	}
}
