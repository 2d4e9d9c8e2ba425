// Package lock lets a waiter block in BLPOP until the holder releases the lock, or for a second, because a
// crashed holder wakes nobody. It is right: only the owner deletes the key, and a retry recognizes its token.
package lock

import (
	"context"
	"crypto/rand"
	"errors"
	"time"

	"github.com/redis/go-redis/v9"
)

var (
	acquire = redis.NewScript(`
local owner = redis.call("GET", KEYS[1])
if owner and owner ~= ARGV[1] then
	return 0
end
redis.call("SET", KEYS[1], ARGV[1], "PX", ARGV[2])
return 1`)
	release = redis.NewScript(`
if redis.call("GET", KEYS[1]) ~= ARGV[1] then
	return 0
end
redis.call("DEL", KEYS[1], KEYS[2])
redis.call("LPUSH", KEYS[2], "released")
redis.call("PEXPIRE", KEYS[2], 5000)
return 1`)
)

type Lock struct {
	client redis.UniversalClient
	keys   []string // the owner, and the list that wakes a waiter
	token  string
}

func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client, []string{"{" + name + "}:owner", "{" + name + "}:wake"}, rand.Text()}
}

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return acquire.Run(ctx, l.client, l.keys, l.token, ttl.Milliseconds()).Bool()
}

func (l *Lock) Lock(ctx context.Context, ttl time.Duration) error {
	for ctx.Err() == nil {
		if acquired, err := l.TryLock(ctx, ttl); acquired || err != nil {
			return err
		}
		if err := l.client.BLPop(ctx, time.Second, l.keys[1]).Err(); err != nil && !errors.Is(err, redis.Nil) {
			return err
		}
	}
	return ctx.Err()
}

func (l *Lock) Unlock(ctx context.Context) error {
	return release.Run(context.WithoutCancel(ctx), l.client, l.keys, l.token).Err()
}
