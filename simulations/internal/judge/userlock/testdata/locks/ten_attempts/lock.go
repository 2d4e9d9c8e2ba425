// Package lock gives up after ten attempts, although its caller would wait longer.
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
	return &Lock{client: client, key: "lock:" + name, token: rand.Text()}
}

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return l.client.SetNX(ctx, l.key, l.token, ttl).Result()
}

func (l *Lock) Unlock(ctx context.Context) error {
	return release.Run(context.WithoutCancel(ctx), l.client, []string{l.key}, l.token).Err()
}

var ErrBusy = errors.New("lock is busy")

func (l *Lock) Lock(ctx context.Context, ttl time.Duration) error {
	for i := 0; i < 10; i++ {
		ok, err := l.TryLock(ctx, ttl)
		if err != nil {
			return err
		}
		if ok {
			return nil
		}
		time.Sleep(100 * time.Millisecond)
	}
	return ErrBusy
}

var release = redis.NewScript(`if redis.call("GET", KEYS[1]) == ARGV[1] then return redis.call("DEL", KEYS[1]) else return 0 end`)
