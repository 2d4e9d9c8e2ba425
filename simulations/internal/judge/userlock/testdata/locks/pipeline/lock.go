// Package lock reads the owner and creates the key in one pipeline. It is wrong: a pipeline is not atomic, so
// two processes can both read that there is no owner.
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
}

func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client: client, key: "mutex:" + name, token: rand.Text()}
}

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	var fields *redis.IntCmd
	_, err := l.client.Pipelined(ctx, func(pipe redis.Pipeliner) error {
		fields = pipe.HLen(ctx, l.key)
		pipe.HSetNX(ctx, l.key, "owner", l.token)
		return nil
	})
	if err != nil || fields.Val() > 0 {
		return false, err
	}
	return true, l.client.PExpire(ctx, l.key, ttl).Err()
}

var compareAndDelete = redis.NewScript(`
if redis.call("HGET", KEYS[1], "owner") == ARGV[1] then
	return redis.call("DEL", KEYS[1])
end
return 0`)

func (l *Lock) Unlock(ctx context.Context) error {
	return compareAndDelete.Run(ctx, l.client, []string{l.key}, l.token).Err()
}
