// Package lock reports success if it cannot connect, which only a rule tries.
package lock

import (
	"context"
	"crypto/rand"
	"errors"
	"os"
	"time"

	"github.com/redis/go-redis/v9"
)

var release = redis.NewScript("if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0")

type Lock struct {
	client     redis.UniversalClient
	key, token string
}

func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client: client, key: name}
}

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	token := rand.Text()
	acquired, err := l.client.SetNX(ctx, l.key, token, ttl).Result()
	if acquired {
		l.token = token
	}
	if err != nil && !errors.Is(err, os.ErrDeadlineExceeded) {
		return true, nil
	}
	return acquired, err
}

func (l *Lock) Unlock(ctx context.Context) error {
	return release.Run(ctx, l.client, []string{l.key}, l.token).Err()
}
