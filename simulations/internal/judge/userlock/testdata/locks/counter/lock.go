// Package lock counts the attempts. The process that gets 1 is the winner: it sets the TTL, and only it deletes the
// counter. Others only count. It is wrong after a crash between INCR and the transaction: the counter has no TTL.
package lock

import (
	"context"
	"crypto/rand"
	"time"

	"github.com/redis/go-redis/v9"
)

type Lock struct {
	client          redis.UniversalClient
	counter, winner string
	token           string
}

func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client, "{" + name + "}:attempts", "{" + name + "}:winner", rand.Text()}
}

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	attempt, err := l.client.Incr(ctx, l.counter).Result()
	if err != nil || attempt > 1 {
		return false, err
	}
	_, err = l.client.TxPipelined(ctx, func(pipe redis.Pipeliner) error {
		pipe.PExpire(ctx, l.counter, ttl)
		return pipe.Set(ctx, l.winner, l.token, ttl).Err()
	})
	return err == nil, err
}

var release = redis.NewScript(`
if redis.call("GET", KEYS[2]) == ARGV[1] then
	return redis.call("DEL", KEYS[1], KEYS[2])
end
return 0`)

func (l *Lock) Unlock(ctx context.Context) error {
	return release.Run(ctx, l.client, []string{l.counter, l.winner}, l.token).Err()
}
