package preflight_test

import (
	"context"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/preflight"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/support/toy"
	"redislocklab/simulations/locks"
)

// subscriber polls, and opens a subscription for its first wait or for each one. It never closes any.
type subscriber struct {
	locks.Locker
	client                  redis.UniversalClient
	forEachWait, subscribed bool
}

func (l *subscriber) Lock(ctx context.Context, ttl time.Duration) error {
	l.subscribed = l.subscribed && !l.forEachWait
	for ctx.Err() == nil {
		if taken, err := l.TryLock(ctx, ttl); taken || err != nil {
			return err
		}
		if !l.subscribed {
			l.subscribed = true
			l.client.Subscribe(context.Background(), "released").Channel()
		}
		time.Sleep(410 * time.Millisecond)
	}
	return ctx.Err()
}

func TestOneSubscriptionForAllWaitsIsNoLeak(t *testing.T) {
	for forEachWait, want := range map[bool]cause.Cause{false: cause.ServesProcess, true: cause.Leak} {
		said := preflight.Check(t, locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
			return &subscriber{Locker: toy.Locker{}.Subject().New(client, name), client: client, forEachWait: forEachWait}
		}}).Said
		require.NotNil(t, said, want)
		require.Equal(t, want, said.Cause, "%s", said)
	}
}

func TestLateCommandsAreBlamedOnTheCallThatStartedThem(t *testing.T) {
	for afterSuccess, want := range map[bool]string{true: "after its release", false: "after TryLock was refused"} {
		lock := toy.Locker{Take: func(ctx context.Context, l *toy.Locker, ttl time.Duration) (bool, error) {
			n, err := l.Attempt(ctx, ttl)
			key := "a heartbeat, which is no fault"
			if acquired := n > 0; acquired == afterSuccess {
				key = l.Key
			}
			go func() {
				for l.Client.Exists(context.Background(), key).Err() == nil {
					time.Sleep(ttl / 3)
				}
			}()
			return n > 0, err
		}}
		said := preflight.Check(t, lock.Subject()).Said
		require.NotNil(t, said, want)
		require.Contains(t, said.Violation.Text, want)
	}
}
