// Package lock queues its waiters in a sorted set, and only the first one may acquire the lock. It is wrong:
// nothing removes a waiter that crashed, so the others wait behind it forever.
package lock

import (
	"context"
	"crypto/rand"
	"time"

	"github.com/redis/go-redis/v9"
)

var (
	enqueue = redis.NewScript(`
local last = redis.call("ZREVRANGE", KEYS[2], 0, 0, "WITHSCORES")
return redis.call("ZADD", KEYS[2], "NX", (last[2] or 0) + 1, ARGV[1])`)
	acquireFirst = redis.NewScript(`
if redis.call("ZRANK", KEYS[2], ARGV[1]) ~= 0 or not redis.call("SET", KEYS[1], ARGV[1], "NX", "PX", ARGV[2]) then
	return 0
end
return redis.call("ZREM", KEYS[2], ARGV[1])`)
	release = redis.NewScript(`
redis.call("ZREM", KEYS[2], ARGV[1])
if redis.call("GET", KEYS[1]) == ARGV[1] then
	return redis.call("DEL", KEYS[1])
end
return 0`)
)

type Lock struct {
	client redis.UniversalClient
	keys   []string // the owner, and the queue
	token  string
}

func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client, []string{"{" + name + "}:owner", "{" + name + "}:queue"}, rand.Text()}
}

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return l.client.SetNX(ctx, l.keys[0], l.token, ttl).Result()
}

func (l *Lock) Lock(ctx context.Context, ttl time.Duration) error {
	if err := enqueue.Run(ctx, l.client, l.keys, l.token).Err(); err != nil {
		return err
	}
	for {
		acquired, err := acquireFirst.Run(ctx, l.client, l.keys, l.token, ttl.Milliseconds()).Bool()
		if acquired {
			return nil
		}
		if err == nil {
			select {
			case <-time.After(250 * time.Millisecond):
				continue
			case <-ctx.Done():
				err = ctx.Err()
			}
		}
		_ = l.Unlock(ctx)
		return err
	}
}

func (l *Lock) Unlock(ctx context.Context) error {
	return release.Run(context.WithoutCancel(ctx), l.client, l.keys, l.token).Err()
}
