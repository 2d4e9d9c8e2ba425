// Package lock waits for a random time between two attempts.
package lock

import (
	"context"
	"crypto/rand"
	mrand "math/rand"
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

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return l.client.SetNX(ctx, l.key, l.token, ttl).Result()
}

func (l *Lock) Unlock(ctx context.Context) error {
	return release.Run(context.WithoutCancel(ctx), l.client, []string{l.key}, l.token).Err()
}

func (l *Lock) Lock(ctx context.Context, ttl time.Duration) error {
	for {
		ok, err := l.TryLock(ctx, ttl)
		if ok || err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(time.Duration(50+mrand.Intn(100)) * time.Millisecond):
		}
	}
}

var release = redis.NewScript(`if redis.call("GET", KEYS[1]) == ARGV[1] then return redis.call("DEL", KEYS[1]) else return 0 end`)
