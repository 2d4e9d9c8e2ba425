// Package lock acquires and releases the lock with Lua scripts that compare the owner. It is right: the key always
// has a TTL, only its owner deletes it, and a process that lost a reply recognizes its own token and gets a new lease.
package lock

import (
	"context"
	"crypto/rand"
	"errors"
	"time"

	"github.com/redis/go-redis/v9"
)

var (
	acquire = redis.NewScript(`
if redis.call("SET", KEYS[1], ARGV[1], "NX", "PX", ARGV[2]) or redis.call("GET", KEYS[1]) == ARGV[1] then
	return redis.call("PEXPIRE", KEYS[1], ARGV[2])
end
return 0`)
	release = redis.NewScript(`
if redis.call("GET", KEYS[1]) ~= ARGV[1] then
	return 0
end
return redis.call("DEL", KEYS[1])`)
)

type Lock struct {
	client     *redis.Client
	key, token string
	spent      bool // a release with this token may still be on its way
}

func New(client *redis.Client, name string) *Lock {
	return &Lock{client: client, key: "mutex:" + name, token: rand.Text()}
}

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	if l.spent {
		l.token, l.spent = rand.Text(), false
	}
	return acquire.Run(ctx, l.client, []string{l.key}, l.token, ttl.Milliseconds()).Bool()
}

func (l *Lock) Unlock(ctx context.Context) error {
	l.spent = true
	released, err := release.Run(ctx, l.client, []string{l.key}, l.token).Bool()
	if err == nil && !released {
		return errors.New("this process does not hold the lock")
	}
	return err
}
