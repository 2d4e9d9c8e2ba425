// Package lock returns from Lock when the context ends, while an attempt may still be in flight. A goroutine
// waits for the late reply and releases the lock. That leaves no key behind, but the next call has the same token.
package lock

import (
	"context"
	"crypto/rand"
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
return redis.call("DEL", KEYS[1])`)
)

type Lock struct {
	client     redis.UniversalClient
	key, token string
}

func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client: client, key: "mutex:" + name, token: rand.Text()}
}

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return acquire.Run(ctx, l.client, []string{l.key}, l.token, ttl.Milliseconds()).Bool()
}

type reply struct {
	acquired bool
	err      error
}

func (l *Lock) Lock(ctx context.Context, ttl time.Duration) error {
	for {
		replies := make(chan reply)
		go func() {
			acquired, err := l.TryLock(context.WithoutCancel(ctx), ttl)
			select {
			case replies <- reply{acquired, err}:
			case <-ctx.Done():
				_ = l.Unlock(ctx)
			}
		}()
		select {
		case r := <-replies:
			if r.acquired || r.err != nil {
				return r.err
			}
		case <-ctx.Done():
			return ctx.Err()
		}
		select {
		case <-time.After(300 * time.Millisecond):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

func (l *Lock) Unlock(ctx context.Context) error {
	return release.Run(context.WithoutCancel(ctx), l.client, []string{l.key}, l.token).Err()
}
