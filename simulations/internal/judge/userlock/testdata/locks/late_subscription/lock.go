// Package lock subscribes after a refused attempt, and misses a release in between. Then it waits until the lease
// would have ended.
package lock

import (
	"context"
	"crypto/rand"
	"time"

	"github.com/redis/go-redis/v9"
)

type Lock struct {
	client     redis.UniversalClient
	key, token string
}

func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client: client, key: "lock:" + name, token: rand.Text()}
}

// TryLock succeeds also if an earlier attempt has set the key, and its reply was lost.
func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	n, err := acquire.Run(ctx, l.client, []string{l.key}, l.token, ttl.Milliseconds()).Int()
	return n == 1, err
}

var acquire = redis.NewScript(`
local owner = redis.call("GET", KEYS[1])
if owner and owner ~= ARGV[1] then return 0 end
redis.call("SET", KEYS[1], ARGV[1], "PX", ARGV[2])
return 1`)

// Lock waits for a message, or for the rest of the lease.
func (l *Lock) Lock(ctx context.Context, ttl time.Duration) error {
	for {
		ok, err := l.TryLock(ctx, ttl)
		if ok || err != nil {
			return err
		}
		left, err := l.client.PTTL(ctx, l.key).Result()
		if err != nil {
			return err
		}
		if err := l.wait(ctx, left); err != nil {
			return err
		}
	}
}

func (l *Lock) wait(ctx context.Context, left time.Duration) error {
	sub := l.client.Subscribe(ctx, l.key+":released")
	defer sub.Close()
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-sub.Channel():
		return nil
	case <-time.After(max(left, time.Millisecond)):
		return nil
	}
}

func (l *Lock) Unlock(ctx context.Context) error {
	return publish.Run(context.WithoutCancel(ctx), l.client, []string{l.key}, l.token, l.key+":released").Err()
}

var publish = redis.NewScript(`
if redis.call("GET", KEYS[1]) ~= ARGV[1] then return 0 end
redis.call("DEL", KEYS[1])
redis.call("PUBLISH", ARGV[2], "1")
return 1`)
