package world_test

import (
	"context"
	"crypto/sha256"
	"fmt"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/locks"
)

// restless calls tick every second for three leases, whether or not it still holds the lock.
type restless struct {
	redis.UniversalClient
	key  string
	tick func(context.Context, restless)
}

func (l restless) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	go func() {
		for range 3 * ttl / time.Second {
			select {
			case <-ctx.Done():
				return
			case <-time.After(time.Second):
				l.Set(ctx, "alive:member", 1, ttl)
				l.tick(ctx, l)
			}
		}
	}()
	return l.SetNX(ctx, l.key, "held", ttl).Result()
}

func (l restless) Unlock(ctx context.Context) error { return l.Del(ctx, l.key).Err() }

func TestOnlyCommandsThatNameTheLockCountAfterUnlock(t *testing.T) {
	keys := map[string]func(string) string{
		"plain":  func(name string) string { return "lock:" + name },
		"hashed": func(name string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(name))) },
	}
	for name, test := range map[string]struct {
		tick   func(context.Context, restless)
		breaks bool
	}{
		"a heartbeat":             {func(context.Context, restless) {}, false},
		"a heartbeat in a script": {func(ctx context.Context, l restless) { l.Eval(ctx, "return 1", []string{"alive:member"}) }, false},
		"a renewal":               {func(ctx context.Context, l restless) { l.PExpire(ctx, l.key, world.TTL) }, true},
		"a renewal in a script":   {func(ctx context.Context, l restless) { l.Eval(ctx, "return 0", []string{l.key}) }, true},
		"the key in a script's text": {func(ctx context.Context, l restless) {
			l.Eval(ctx, "return redis.call('PEXPIRE', '"+l.key+"', 1)", nil)
		}, true},
		"a renewal in a transaction": {func(ctx context.Context, l restless) {
			_, _ = l.TxPipelined(ctx, func(p redis.Pipeliner) error { return p.PExpire(ctx, l.key, world.TTL).Err() })
		}, true},
	} {
		for kind, keyOf := range keys {
			t.Run(name+", "+kind, func(t *testing.T) {
				subject := locks.Subject{Key: keyOf, New: func(client redis.UniversalClient, name string) locks.Locker {
					return restless{client, keyOf(name), test.tick}
				}}
				var broken *oracle.Violation
				require.Nil(t, embedded.Run(t, subject, 3, []oracle.Invariant{oracle.NoOrphan}, func(w *world.World) {
					w.RunScenario(world.Scenario{Story: func(w *world.World) {
						w.A.TryLock(world.TTL)
						w.A.Unlock()
						w.MustRest(w.A)
					}}, 1)
					broken = w.Broken()
				}))
				require.Equal(t, test.breaks, broken != nil, broken)
			})
		}
	}
}
