package explorer_test

import (
	"context"
	"crypto/rand"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/check/preflight"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/locks"
)

// A tick ends although a holder sends heartbeats for ever, its client gives up each of them, and no lease ends.
func TestTickEndsDespiteEndlessHeartbeats(t *testing.T) {
	lock := locks.Subject{Name: "heartbeat", New: func(client redis.UniversalClient, name string) locks.Locker {
		return &heartbeatLock{client: client, key: "lock:{" + name + "}", token: rand.Text()}
	}}
	lock = preflight.Check(t, lock).Adapt(lock)
	report := explorer.Replay(t, lock, explorer.Bounds{Check: []oracle.Invariant{oracle.NoOrphan}}, "AAttBBBBBqBBBBBBBBt")
	require.Equal(t, verdict.Stopped, report.Verdict, "the run could continue")
}

// heartbeatLock has no TTL. It counts while the heartbeat of its holder exists.
type heartbeatLock struct {
	client     redis.UniversalClient
	key, token string
	stop       context.CancelFunc
}

func alive(token string) string { return "alive:" + token }

func (l *heartbeatLock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	if err := l.client.Set(ctx, alive(l.token), 1, ttl).Err(); err != nil {
		return false, err
	}
	taken, err := l.client.SetNX(ctx, l.key, l.token, 0).Result()
	if err == nil && !taken {
		holder := l.client.Get(ctx, l.key).Val()
		if l.client.Exists(ctx, alive(holder)).Val() == 1 {
			return false, nil
		}
		if err := l.client.Del(ctx, l.key).Err(); err != nil {
			return false, err
		}
		taken, err = l.client.SetNX(ctx, l.key, l.token, 0).Result()
	}
	if taken {
		beat, stop := context.WithCancel(context.Background())
		l.stop = stop
		go func() {
			tick := time.NewTicker(ttl / 2)
			defer tick.Stop()
			for {
				select {
				case <-tick.C:
					l.client.Set(beat, alive(l.token), 1, ttl)
				case <-beat.Done():
					return
				}
			}
		}()
	}
	return taken, err
}

func (l *heartbeatLock) Unlock(ctx context.Context) error {
	l.stop()
	const release = `return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('DEL', KEYS[1]) or 0`
	return l.client.Eval(ctx, release, []string{l.key}, l.token).Err()
}
