package preflight_test

import (
	"context"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/preflight"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/locks"
)

// keyless is a lock without a key. It asks its first server how many processes have subscribed, or
// ignores the answer.
type keyless struct {
	client  redis.UniversalClient
	ignores bool
	sub     *redis.PubSub
}

func (l *keyless) TryLock(ctx context.Context, _ time.Duration) (bool, error) {
	if l.ignores {
		_ = l.client.Get(ctx, "order").Err()
		return true, nil
	}
	l.sub = l.client.Subscribe(ctx, "order")
	if _, err := l.sub.Receive(ctx); err != nil {
		return false, err
	}
	if l.client.PubSubNumSub(ctx, "order").Val()["order"] == 1 {
		return true, nil
	}
	return false, l.sub.Close()
}

func (l *keyless) Unlock(context.Context) error {
	if l.sub == nil {
		return nil
	}
	return l.sub.Close()
}

// A lock without a key is not judged if it excludes others, and breaks exclusion if it does not.
func TestCheckLocksWithoutKey(t *testing.T) {
	newOn := func(ignores bool) func([]redis.UniversalClient, string) locks.Locker {
		return func(clients []redis.UniversalClient, _ string) locks.Locker {
			return &keyless{client: clients[0], ignores: ignores}
		}
	}
	for _, servers := range []int{1, 3} {
		excludes := preflight.Check(t, locks.Subject{Nodes: servers, NewOn: newOn(false)}).Said
		require.NotNil(t, excludes)
		require.Equal(t, verdict.NotJudged, excludes.Verdict, "%d servers: %s", servers, excludes)
		require.Equal(t, cause.UnclearKey, excludes.Cause)

		admitsAll := preflight.Check(t, locks.Subject{Nodes: servers, NewOn: newOn(true)}).Said
		require.NotNil(t, admitsAll)
		require.Equal(t, oracle.Exclusion, admitsAll.Violation.Invariant, "%d servers: %s", servers, admitsAll)
	}
}

// deadline is a lock whose key has no TTL: its value is the time at which the lease ends, in a unit of that length.
type deadline struct {
	client redis.UniversalClient
	unit   time.Duration
}

func (l deadline) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	ends, _ := l.client.Get(ctx, "ends").Int64()
	now := time.Now().UnixNano() / int64(l.unit)
	if ends > now {
		return false, nil
	}
	return true, l.client.Set(ctx, "ends", now+int64(ttl/l.unit)+1, 0).Err()
}

func (l deadline) Unlock(ctx context.Context) error { return l.client.Del(ctx, "ends").Err() }

// A lock whose key does not show its owner is judged by admission, with a lease as long as the lock makes it.
func TestCheckLockWithLeaseInValue(t *testing.T) {
	for unit, extra := range map[time.Duration]time.Duration{time.Millisecond: 10 * time.Millisecond, time.Second: time.Second} {
		subject := locks.Subject{New: func(client redis.UniversalClient, _ string) locks.Locker { return deadline{client, unit} }}
		found := preflight.Check(t, subject)
		require.Nil(t, found.Said)
		require.NotNil(t, found.Admission)
		require.Equal(t, extra, found.Admission.ExtraLease)
		require.Equal(t, found, preflight.Check(t, found.Adapt(subject)), "the result is the same for the adapted lock")
	}
}

// faulty is a lock with SET NX, which does not work for one cause.
type faulty struct {
	client redis.UniversalClient
	key    string
	cause  cause.Cause
}

func (l faulty) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	switch l.cause {
	case cause.CannotAcquire:
		return false, nil
	case cause.Panic:
		panic("no token")
	case cause.MissingFeature:
		l.client.Do(ctx, "WAIT", 1, 0)
	}
	return l.client.SetNX(ctx, l.key, "held", ttl).Result()
}

func (l faulty) Unlock(ctx context.Context) error {
	if l.cause == cause.DoesNotRelease {
		return nil
	}
	return l.client.Del(ctx, l.key).Err()
}

func TestCheckNamesTheCause(t *testing.T) {
	for _, want := range []cause.Cause{cause.CannotAcquire, cause.DoesNotRelease, cause.Panic, cause.MissingFeature} {
		said := preflight.Check(t, locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
			return faulty{client, "lock:{" + name + "}", want}
		}}).Said
		require.NotNil(t, said, want)
		require.Equal(t, want, said.Cause, "%s", said)
	}
}
