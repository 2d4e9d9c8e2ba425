// Package lock sends SET NX PX until it succeeds, with a growing delay. Each attempt has a new token, so after a
// lost reply, the process is locked out by its own key.
package lock

import (
	"context"
	"crypto/rand"
	"errors"
	"time"

	"github.com/redis/go-redis/v9"
)

type Lock struct {
	client     redis.UniversalClient
	key, token string
}

func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client: client, key: "mutex:" + name}
}

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	token := rand.Text()
	err := l.client.SetArgs(ctx, l.key, token, redis.SetArgs{Mode: "NX", TTL: ttl}).Err()
	if errors.Is(err, redis.Nil) {
		return false, nil
	} else if err != nil {
		return false, err
	}
	l.token = token
	return true, nil
}

func (l *Lock) Lock(ctx context.Context, ttl time.Duration) error {
	timer := time.NewTimer(0)
	defer timer.Stop()
	for delay := 50 * time.Millisecond; ; delay = min(2*delay, 800*time.Millisecond) {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-timer.C:
		}
		if acquired, err := l.TryLock(ctx, ttl); acquired || err != nil {
			return err
		}
		timer.Reset(delay)
	}
}

var compareAndDelete = redis.NewScript(`
if redis.call("GET", KEYS[1]) == ARGV[1] then
	return redis.call("DEL", KEYS[1])
end
return 0`)

func (l *Lock) Unlock(ctx context.Context) error {
	return compareAndDelete.Run(context.WithoutCancel(ctx), l.client, []string{l.key}, l.token).Err()
}
