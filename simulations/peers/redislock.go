package peers

import (
	"context"
	"crypto/rand"
	"errors"
	"time"

	"github.com/bsm/redislock"
	"github.com/redis/go-redis/v9"
)

// Redislock uses github.com/bsm/redislock like its README: Obtain without options, which tries once.
type Redislock struct {
	client *redislock.Client
	key    string
	lock   *redislock.Lock
}

// NewRedislock returns a lock with the key lock:{name}.
func NewRedislock(client redis.UniversalClient, name string) *Redislock {
	return &Redislock{client: redislock.New(client), key: key(name)}
}

func (r *Redislock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return r.obtain(ctx, ttl, nil)
}

func (r *Redislock) Unlock(ctx context.Context) error { return r.lock.Release(ctx) }

func (r *Redislock) obtain(ctx context.Context, ttl time.Duration, options *redislock.Options) (bool, error) {
	lock, err := r.client.Obtain(ctx, r.key, ttl, options)
	if errors.Is(err, redislock.ErrNotObtained) {
		return false, nil
	}
	if err == nil {
		r.lock = lock
	}
	return err == nil, err
}

// CarefulRedislock can wait. It creates the token of each acquisition itself, and keeps it for the next attempt, so that
// redislock recognizes a lock that it has already acquired.
type CarefulRedislock struct {
	Redislock
	Retry func() redislock.RetryStrategy // returns the strategy of a new wait
	token string
}

// NewCarefulRedislock returns a lock with the key lock:{name}.
func NewCarefulRedislock(client redis.UniversalClient, name string) *CarefulRedislock {
	return &CarefulRedislock{Redislock: *NewRedislock(client, name), Retry: func() redislock.RetryStrategy {
		return redislock.LinearBackoff(100 * time.Millisecond)
	}}
}

func (r *CarefulRedislock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return r.obtain(ctx, ttl, redislock.NoRetry())
}

// Lock tries every 100 ms. The example of redislock does the same, but only three times.
func (r *CarefulRedislock) Lock(ctx context.Context, ttl time.Duration) error {
	taken, err := r.obtain(ctx, ttl, r.Retry())
	if err == nil && !taken {
		err = errors.Join(redislock.ErrNotObtained, ctx.Err())
	}
	return err
}

func (r *CarefulRedislock) obtain(ctx context.Context, ttl time.Duration, retry redislock.RetryStrategy) (bool, error) {
	if r.token == "" {
		r.token = rand.Text()
	}
	taken, err := r.Redislock.obtain(ctx, ttl, &redislock.Options{Token: r.token, RetryStrategy: retry})
	if err == nil {
		r.token = ""
	}
	return taken, err
}
