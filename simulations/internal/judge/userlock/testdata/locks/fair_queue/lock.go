// Package lock serves processes in the order in which they asked. The key of the owner always exists: a hash with
// the token and the end of the lease by the clock of Redis. Each waiter has a ticket with a TTL, so that the queue
// survives its crash. It is wrong: after a lost reply, the process is locked out by its own token.
package lock

import (
	"context"
	"crypto/rand"
	"errors"
	"time"

	"github.com/redis/go-redis/v9"
)

type Lock struct {
	client redis.UniversalClient
	keys   []string // the owner, the queue, the counter of tickets
	token  string
}

func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{
		client: client, token: rand.Text(),
		keys: []string{"{" + name + "}:owner", "{" + name + "}:queue", "{" + name + "}:last"},
	}
}

var acquire = redis.NewScript(`
local now = redis.call("TIME")
now = now[1] * 1000 + math.floor(now[2] / 1000)
if not redis.call("ZSCORE", KEYS[2], ARGV[1]) then
	redis.call("ZADD", KEYS[2], redis.call("INCR", KEYS[3]), ARGV[1])
end
redis.call("SET", KEYS[2] .. ":" .. ARGV[1], 1, "PX", 1000)
local first = redis.call("ZRANGE", KEYS[2], 0, 0)[1]
while redis.call("EXISTS", KEYS[2] .. ":" .. first) == 0 do
	redis.call("ZREM", KEYS[2], first)
	first = redis.call("ZRANGE", KEYS[2], 0, 0)[1]
end
local ends = tonumber(redis.call("HGET", KEYS[1], "ends") or 0)
if first ~= ARGV[1] or ends > now then
	return 0
end
redis.call("ZREM", KEYS[2], first)
redis.call("DEL", KEYS[2] .. ":" .. first)
redis.call("HSET", KEYS[1], "token", ARGV[1], "ends", now + ARGV[2])
return 1`)

var leave = redis.NewScript(`
redis.call("ZREM", KEYS[2], ARGV[1])
return redis.call("DEL", KEYS[2] .. ":" .. ARGV[1])`)

var release = redis.NewScript(`
if redis.call("HGET", KEYS[1], "token") ~= ARGV[1] then
	return 0
end
return redis.call("HSET", KEYS[1], "token", "", "ends", 0) + 1`)

func (l *Lock) attempt(ctx context.Context, ttl time.Duration) (bool, error) {
	return acquire.Run(ctx, l.client, l.keys, l.token, ttl.Milliseconds()).Bool()
}

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	acquired, err := l.attempt(ctx, ttl)
	if !acquired {
		err = errors.Join(err, leave.Run(context.WithoutCancel(ctx), l.client, l.keys, l.token).Err())
	}
	return acquired, err
}

func (l *Lock) Lock(ctx context.Context, ttl time.Duration) error {
	for {
		acquired, err := l.attempt(ctx, ttl)
		if acquired || err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return errors.Join(ctx.Err(), leave.Run(context.WithoutCancel(ctx), l.client, l.keys, l.token).Err())
		case <-time.After(200 * time.Millisecond):
		}
	}
}

func (l *Lock) Unlock(ctx context.Context) error {
	released, err := release.Run(context.WithoutCancel(ctx), l.client, l.keys, l.token).Bool()
	if err == nil && !released {
		err = errors.New("the lock was lost")
	}
	return err
}
