// Package lock uses the time of Redis in microseconds as its token. It is right: Redis needs longer for a command.
package lock

import (
	"context"
	"errors"
	"time"

	"github.com/redis/go-redis/v9"
)

type Lock struct {
	client     redis.UniversalClient
	key, token string
}

func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client: client, key: "lock:{" + name + "}"}
}

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	const acquire = `local t = redis.call("TIME") local token = t[1] .. "." .. t[2]
if redis.call("SET", KEYS[1], token, "NX", "PX", ARGV[1]) then return token end return ""`
	token, err := l.client.Eval(ctx, acquire, []string{l.key}, ttl.Milliseconds()).Text()
	if err == nil && token != "" {
		l.token = token
	}
	return err == nil && token != "", err
}

func (l *Lock) Unlock(ctx context.Context) error {
	const release = `if redis.call("GET", KEYS[1]) == ARGV[1] then return redis.call("DEL", KEYS[1]) end return 0`
	n, err := l.client.Eval(ctx, release, []string{l.key}, l.token).Int()
	if err == nil && n == 0 {
		err = errors.New("not held")
	}
	return err
}
