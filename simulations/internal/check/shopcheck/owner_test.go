package shopcheck

import (
	"context"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/appcheck"
)

// A sets a key with a TTL of 10s, and B sends a command later.
func TestOnlyTheHolderMayChangeALock(t *testing.T) {
	const lab = "lock:{stock}"
	labLock := []any{"eval", "return redis.call('SET', KEYS[1], 'a', 'PX', 10000)", 1, lab}
	ownLock, cache := []any{"set", "mine", "a", "NX", "EX", 10}, []any{"set", "cache", "a", "EX", 10}
	for name, c := range map[string]struct {
		a, b  []any
		after time.Duration
		fails bool
	}{
		"DEL":                  {labLock, []any{"del", lab}, time.Second, true},
		"UNLINK":               {labLock, []any{"unlink", lab}, time.Second, true},
		"GETDEL":               {labLock, []any{"getdel", lab}, time.Second, true},
		"a script":             {labLock, []any{"eval", "return redis.call('DEL', KEYS[1])", 1, lab}, time.Second, true},
		"SET":                  {labLock, []any{"set", lab, "b", "EX", 10}, time.Second, true},
		"a shorter TTL":        {labLock, []any{"pexpire", lab, 1}, time.Second, true},
		"the last moment":      {labLock, []any{"del", lab}, 10*time.Second - time.Millisecond, true},
		"a lock of the reader": {ownLock, []any{"del", "mine"}, time.Second, true},
		"a refused attempt":    {ownLock, []any{"set", "mine", "b", "NX", "EX", 10}, 1234567 * time.Nanosecond, false},
		"after the lease":      {ownLock, []any{"set", "mine", "b", "NX", "EX", 10}, 10 * time.Second, false},
		"a cache":              {cache, []any{"del", "cache"}, time.Second, false},
	} {
		program := requireOwner(func(run *appcheck.Run) {
			run.Process(func(ctx context.Context, client *redis.Client) { client.Do(ctx, c.a...) })
			run.Process(func(ctx context.Context, client *redis.Client) {
				time.Sleep(c.after)
				client.Do(ctx, c.b...)
			})
			run.Wait()
		})
		result, err := appcheck.Explore(t, program, timed(time.Minute, 0))
		require.NoError(t, err, name)
		require.Equal(t, c.fails, result.Failure != "", "%s: %s", name, result.Failure)
	}
}
