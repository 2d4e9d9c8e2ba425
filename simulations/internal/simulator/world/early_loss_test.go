package world_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/toy"
	"redislocklab/simulations/locks"
)

// reaction is what a watchdog sends between its first renewal and its report of a loss.
type reaction func(ctx context.Context, client redis.UniversalClient, key string)

func sends(command func(key string) []any) reaction {
	return func(ctx context.Context, client redis.UniversalClient, key string) { client.Do(ctx, command(key)...) }
}

// inBatch counts a failure in a pipeline or a transaction, and then reads the lock's key with that suffix.
func inBatch(begin func(redis.UniversalClient) redis.Pipeliner, suffix string) reaction {
	return func(ctx context.Context, client redis.UniversalClient, key string) {
		batch := begin(client)
		batch.Incr(ctx, "failures")
		batch.Get(ctx, key+suffix)
		_, _ = batch.Exec(ctx)
	}
}

// subject returns a lock that reports a loss after its first renewal, whether that has failed or not.
func (react reaction) subject() locks.Subject {
	return toy.Locker{
		Take: func(ctx context.Context, l *toy.Locker, ttl time.Duration) (bool, error) {
			held, cancel := context.WithCancel(context.Background())
			l.Caller = held
			time.AfterFunc(ttl/20, func() {
				l.Client.PExpire(held, l.Key, ttl)
				react(held, l.Client, l.Key)
				cancel()
			})
			return l.Client.SetNX(ctx, l.Key, l.Token, ttl).Result()
		},
		Tell: func(l *toy.Locker) context.Context { return l.Caller },
	}.Subject()
}

func withoutFault(w *world.World) { w.A.TryLock(ttl) }

func withLostRenewal(w *world.World) {
	w.FailFast() // after a timeout, so little of the lease would be left that any report is allowed
	w.A.TryLock(ttl)
	w.A.LoseRequest()
}

func TestAStatisticKeepsTheExcuseForAnEarlyLoss(t *testing.T) {
	const count = "return redis.call('INCR', KEYS[1])"
	for name, react := range map[string]reaction{
		"another key":           sends(func(string) []any { return []any{"incr", "failures"} }),
		"a longer key":          sends(func(key string) []any { return []any{"incr", key + ":failures"} }),
		"a key that contains":   sends(func(key string) []any { return []any{"incr", "stats:" + key + ":failures"} }),
		"the key as a field":    sends(func(key string) []any { return []any{"hincrby", "failures", key, 1} }),
		"the key as a channel":  sends(func(key string) []any { return []any{"publish", key, key} }),
		"a script":              sends(func(key string) []any { return []any{"eval", count, 1, key + ":failures", key} }),
		"a script without keys": sends(func(string) []any { return []any{"eval", "return redis.call('INCR', 'n')", 0} }),
		"a pipeline":            inBatch(redis.UniversalClient.Pipeline, ":failures"),
		"a transaction":         inBatch(redis.UniversalClient.TxPipeline, ":failures"),
	} {
		t.Run(name, func(t *testing.T) {
			require.False(t, hasFalseLoss(t, react, withLostRenewal))
			require.True(t, hasFalseLoss(t, react, withoutFault))
		})
	}
}

func TestACommandOnTheKeyEndsTheExcuseForAnEarlyLoss(t *testing.T) {
	const read, renew = "return redis.call('GET', %s)", "return redis.call('PEXPIRE', '%s', 10000)"
	for name, react := range map[string]reaction{
		"a renewal":             sends(func(key string) []any { return []any{"pexpire", key, ttl.Milliseconds()} }),
		"a read":                sends(func(key string) []any { return []any{"get", key} }),
		"the second key":        sends(func(key string) []any { return []any{"mget", "failures", key} }),
		"a script":              sends(func(key string) []any { return []any{"eval", fmt.Sprintf(read, "KEYS[2]"), 2, "n", key} }),
		"a script without keys": sends(func(key string) []any { return []any{"eval", fmt.Sprintf(read, "ARGV[1]"), 0, key} }),
		"the key in a script":   sends(func(key string) []any { return []any{"eval", fmt.Sprintf(renew, key), 0} }),
		"a pipeline":            inBatch(redis.UniversalClient.Pipeline, ""),
		"a transaction":         inBatch(redis.UniversalClient.TxPipeline, ""),
		"a statistic afterwards": func(ctx context.Context, client redis.UniversalClient, key string) {
			client.PExpire(ctx, key, ttl)
			client.Incr(ctx, "failures")
		},
	} {
		t.Run(name, func(t *testing.T) { require.True(t, hasFalseLoss(t, react, withLostRenewal)) })
	}
}

// builtKeyLock is like reaction.subject, but only its scripts know the key.
type builtKeyLock struct{ command []any }

func (b builtKeyLock) subject() locks.Subject {
	return toy.Locker{
		Take: func(ctx context.Context, l *toy.Locker, ttl time.Duration) (bool, error) {
			held, cancel := context.WithCancel(context.Background())
			l.Caller = held
			time.AfterFunc(ttl/20, func() {
				l.Client.Eval(held, fmt.Sprintf("return redis.call('PEXPIRE', '%s', 10000)", l.Key), nil)
				l.Client.Do(held, b.command...)
				cancel()
			})
			script := fmt.Sprintf("redis.call('SET', '%s', ARGV[1], 'NX', 'PX', ARGV[2]) return 1", l.Key)
			return l.Client.Eval(ctx, script, nil, l.Token, ttl.Milliseconds()).Bool()
		},
		Tell: func(l *toy.Locker) context.Context { return l.Caller },
	}.Subject()
}

func TestAnyScriptEndsTheExcuseIfNoCommandNamesTheKey(t *testing.T) {
	read := []any{"eval", "return redis.call('GET', 'lock:{' .. ARGV[1] .. '}')", 0, "order"}
	require.True(t, hasFalseLoss(t, builtKeyLock{read}, withLostRenewal))
	require.False(t, hasFalseLoss(t, builtKeyLock{[]any{"incr", "failures"}}, withLostRenewal))
}
