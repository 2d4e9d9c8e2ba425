// Package lock renews its lease with a timer. If the timer fires during Unlock, the renewal never ends.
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
	timer      *time.Timer
}

func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client: client, key: "lock:" + name, token: rand.Text()}
}

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	ok, err := l.client.SetNX(ctx, l.key, l.token, ttl).Result()
	if ok {
		l.schedule(ttl)
	}
	return ok, err
}

func (l *Lock) schedule(ttl time.Duration) {
	l.timer = time.AfterFunc(ttl/2, func() {
		renew.Run(context.Background(), l.client, []string{l.key}, l.token, ttl.Milliseconds())
		l.schedule(ttl)
	})
}

func (l *Lock) Unlock(ctx context.Context) error {
	if l.timer != nil {
		l.timer.Stop()
	}
	return release.Run(ctx, l.client, []string{l.key}, l.token).Err()
}

var release = redis.NewScript(`if redis.call("GET", KEYS[1]) == ARGV[1] then return redis.call("DEL", KEYS[1]) else return 0 end`)

var renew = redis.NewScript(`if redis.call("GET", KEYS[1]) == ARGV[1] then return redis.call("PEXPIRE", KEYS[1], ARGV[2]) else return 0 end`)
