// Package lock sets its key to "free" on release, instead of deleting it.
package lock

import (
	"context"
	"crypto/rand"
	"time"

	"github.com/redis/go-redis/v9"
)

var (
	acquire = redis.NewScript(`
local v = redis.call("GET", KEYS[1])
if v and v ~= "free" then return 0 end
redis.call("SET", KEYS[1], ARGV[1], "PX", ARGV[2])
return 1`)
	release = redis.NewScript(`
if redis.call("GET", KEYS[1]) ~= ARGV[1] then return 0 end
redis.call("SET", KEYS[1], "free")
return 1`)
)

type Lock struct {
	rdb        redis.UniversalClient
	key, token string
	spent      bool // a release with this token may still be on its way
}

func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{rdb: client, key: "mutex:" + name, token: rand.Text()}
}

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	if l.spent {
		l.token, l.spent = rand.Text(), false
	}
	return acquire.Run(ctx, l.rdb, []string{l.key}, l.token, ttl.Milliseconds()).Bool()
}

func (l *Lock) Unlock(ctx context.Context) error {
	l.spent = true
	return release.Run(ctx, l.rdb, []string{l.key}, l.token).Err()
}
