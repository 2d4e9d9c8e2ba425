// Package lock panics in a second Unlock, which only a convention tries.
package lock

import (
	"context"
	"crypto/rand"
	"errors"
	"time"

	"github.com/redis/go-redis/v9"
)

var release = redis.NewScript("if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0")

type Lock struct {
	client     redis.UniversalClient
	key, token string
	released   chan struct{}
}

func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client: client, key: name}
}

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	token := rand.Text()
	acquired, err := l.client.SetNX(ctx, l.key, token, ttl).Result()
	if acquired {
		l.token, l.released = token, make(chan struct{})
	}
	return acquired, err
}

func (l *Lock) Unlock(ctx context.Context) error {
	if l.released == nil {
		return errors.New("not held")
	}
	if err := release.Run(ctx, l.client, []string{l.key}, l.token).Err(); err != nil {
		return err
	}
	close(l.released)
	return nil
}
