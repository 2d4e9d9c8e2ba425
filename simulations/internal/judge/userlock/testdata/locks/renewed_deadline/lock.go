// Package lock stores the token of the holder and the end of the lease in a hash without TTL. A goroutine extends the
// lease, and Context ends before it does.
package lock

import (
	"context"
	"crypto/rand"
	"time"

	"github.com/redis/go-redis/v9"
)

var (
	acquire = redis.NewScript(`
local t = redis.call("TIME")
local now = t[1] * 1000 + math.floor(t[2] / 1000)
local owner, ends = redis.call("HGET", KEYS[1], "owner"), tonumber(redis.call("HGET", KEYS[1], "ends") or "0")
if ARGV[3] == "renew" and (owner ~= ARGV[1] or ends <= now) then return 0 end
if owner and owner ~= ARGV[1] and ends > now then return 0 end
redis.call("HSET", KEYS[1], "owner", ARGV[1], "ends", now + ARGV[2])
return 1`)
	release = redis.NewScript(`if redis.call("HGET", KEYS[1], "owner") == ARGV[1] then return redis.call("DEL", KEYS[1]) end return 0`)
)

type Lock struct {
	rdb        redis.UniversalClient
	key, token string
	ctx        context.Context
	cancel     context.CancelFunc
}

func New(client redis.UniversalClient, name string) *Lock {
	l := &Lock{rdb: client, key: "lock:" + name}
	l.ctx, l.cancel = context.WithCancel(context.Background())
	l.cancel()
	return l
}

func (l *Lock) run(ctx context.Context, token string, ttl time.Duration, how string) (bool, error) {
	return acquire.Run(ctx, l.rdb, []string{l.key}, token, ttl.Milliseconds(), how).Bool()
}

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	token, sent := rand.Text(), time.Now()
	ok, err := l.run(ctx, token, ttl, "acquire")
	if !ok || err != nil {
		return false, err
	}
	if time.Since(sent) >= ttl*9/10 { // the reply came too late
		return false, release.Run(ctx, l.rdb, []string{l.key}, token).Err()
	}
	l.token = token
	l.ctx, l.cancel = context.WithCancel(context.Background())
	go l.renew(l.ctx, l.cancel, token, sent, ttl)
	return true, nil
}

func (l *Lock) renew(ctx context.Context, lost context.CancelFunc, token string, sent time.Time, ttl time.Duration) {
	end := time.AfterFunc(time.Until(sent.Add(ttl*9/10)), lost)
	defer end.Stop()
	defer lost()
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(ttl / 3):
		}
		now := time.Now()
		ok, err := l.run(ctx, token, ttl, "renew")
		if err != nil {
			continue
		}
		if !ok || !end.Stop() {
			return
		}
		end.Reset(time.Until(now.Add(ttl * 9 / 10)))
	}
}

func (l *Lock) Context() context.Context { return l.ctx }

func (l *Lock) Unlock(ctx context.Context) error {
	l.cancel()
	return release.Run(context.WithoutCancel(ctx), l.rdb, []string{l.key}, l.token).Err()
}
