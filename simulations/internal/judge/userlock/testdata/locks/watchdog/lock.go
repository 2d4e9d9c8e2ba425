// Package lock renews its lease until Redis reports that the key is gone: one more renewal follows a release.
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
	stop       chan struct{}
	done       chan struct{}
}

func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client: client, key: "lock:" + name}
}

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	token := rand.Text()
	ok, err := l.client.SetNX(ctx, l.key, token, ttl).Result()
	if !ok || err != nil {
		return false, err
	}
	l.token, l.stop, l.done = token, make(chan struct{}), make(chan struct{})
	go l.watch(ttl, token, l.stop, l.done)
	return true, nil
}

// watch ends when the key is gone, so Unlock need not stop it.
func (l *Lock) watch(ttl time.Duration, token string, stop, done chan struct{}) {
	for {
		time.Sleep(ttl / 3)
		n, err := renew.Run(context.Background(), l.client, []string{l.key}, token, ttl.Milliseconds()).Int()
		if err != nil || n == 0 {
			return
		}
	}
}

func (l *Lock) Unlock(ctx context.Context) error {
	return release.Run(ctx, l.client, []string{l.key}, l.token).Err()
}

var release = redis.NewScript(`if redis.call("GET", KEYS[1]) == ARGV[1] then return redis.call("DEL", KEYS[1]) else return 0 end`)

var renew = redis.NewScript(`if redis.call("GET", KEYS[1]) == ARGV[1] then return redis.call("PEXPIRE", KEYS[1], ARGV[2]) else return 0 end`)
