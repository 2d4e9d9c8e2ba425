// Package lock belongs to a goroutine, which may acquire it several times: a field with the goroutine's number
// counts how often. It is right if the same goroutine calls TryLock and Unlock.
package lock

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"runtime/debug"
	"time"

	"github.com/redis/go-redis/v9"
)

var (
	acquire = redis.NewScript(`
if redis.call("EXISTS", KEYS[1]) == 1 and redis.call("HEXISTS", KEYS[1], ARGV[1]) == 0 then
	return 0
end
redis.call("HINCRBY", KEYS[1], ARGV[1], 1)
redis.call("PEXPIRE", KEYS[1], ARGV[2])
return 1`)
	release = redis.NewScript(`
if redis.call("HEXISTS", KEYS[1], ARGV[1]) == 0 then
	return 0
end
if redis.call("HINCRBY", KEYS[1], ARGV[1], -1) == 0 then
	redis.call("DEL", KEYS[1])
end
return 1`)
)

var process = rand.Text()

type Lock struct {
	client redis.UniversalClient
	key    string
}

func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client: client, key: "mutex:" + name}
}

// owner returns the process and the number of the goroutine, from "goroutine 7 [running]:".
func owner() string {
	return process + ":" + string(bytes.Fields(debug.Stack())[1])
}

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return acquire.Run(ctx, l.client, []string{l.key}, owner(), ttl.Milliseconds()).Bool()
}

func (l *Lock) Unlock(ctx context.Context) error {
	released, err := release.Run(ctx, l.client, []string{l.key}, owner()).Bool()
	if err == nil && !released {
		return errors.New("this goroutine does not hold the lock")
	}
	return err
}
