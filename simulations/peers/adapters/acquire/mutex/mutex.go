// Package mutex is a lock with another interface than those of the lab: Acquire and Release return only errors, and the
// lease is an argument of New.
package mutex

import (
	"context"
	"crypto/rand"
	"errors"
	"time"

	"github.com/redis/go-redis/v9"
)

var (
	ErrTaken = errors.New("mutex: another process holds it")
	ErrLost  = errors.New("mutex: no longer held")
)

var release = redis.NewScript(`if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0`)

type Mutex struct {
	client     redis.UniversalClient
	key, token string
	lease      time.Duration
}

func New(client redis.UniversalClient, name string, lease time.Duration) *Mutex {
	return &Mutex{client: client, key: "mutex:" + name, lease: lease}
}

func (m *Mutex) Acquire(ctx context.Context) error {
	token := rand.Text() // a late release of an earlier acquisition must not match it
	taken, err := m.client.SetNX(ctx, m.key, token, m.lease).Result()
	if err != nil {
		return err
	}
	if !taken {
		return ErrTaken
	}
	m.token = token
	return nil
}

func (m *Mutex) Release(ctx context.Context) error {
	deleted, err := release.Run(ctx, m.client, []string{m.key}, m.token).Int()
	if err == nil && deleted == 0 {
		return ErrLost
	}
	return err
}
