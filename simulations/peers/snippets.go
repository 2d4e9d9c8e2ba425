package peers

import (
	"context"
	"errors"
	"math"
	"time"

	"github.com/bsm/redislock"
	"github.com/go-redsync/redsync/v4"
	"github.com/redis/go-redis/v9"
	"github.com/redis/rueidis"
	"github.com/redis/rueidis/rueidislock"
)

// simulations/docs/choosing-a-lock.md shows these functions for readers to copy, so they use nothing of the lab.
// The tables of verdicts use the same options, except for clientOptions, which the simulator cannot apply.

func withRedislock(ctx context.Context, client redis.Scripter, key string,
	ttl, wait time.Duration, work func(context.Context) error) (err error) {
	waiting, stop := context.WithTimeout(ctx, wait)
	defer stop()
	lock, err := redislock.Obtain(waiting, client, key, ttl, &redislock.Options{
		RetryStrategy: redislock.LinearBackoff(100 * time.Millisecond),
	})
	if err != nil {
		return err
	}
	defer func() {
		err = errors.Join(err, lock.Release(context.WithoutCancel(ctx)))
	}()

	// Obtain does not say when the lease expires, so ask Redis.
	asked := time.Now()
	left, err := lock.TTL(waiting)
	if err != nil {
		return err
	}
	held, cancel := context.WithDeadline(ctx, asked.Add(left-ttl/100))
	defer cancel()
	if held.Err() != nil {
		return held.Err()
	}
	return work(held)
}

func clientOptions(address string) *redis.Options {
	// By default, go-redis ignores deadlines while it waits for a reply.
	return &redis.Options{Addr: address, ContextTimeoutEnabled: true}
}

func mutexOptions(ttl time.Duration) []redsync.Option {
	return []redsync.Option{
		redsync.WithExpiry(ttl),
		redsync.WithTries(math.MaxInt), // the default gives up after 32
	}
}

func withRedsync(ctx context.Context, servers *redsync.Redsync, key string,
	ttl, wait time.Duration, work func(context.Context) error) (err error) {
	waiting, stop := context.WithTimeout(ctx, wait)
	defer stop()
	mutex := servers.NewMutex(key, mutexOptions(ttl)...)
	if err := mutex.LockContext(waiting); err != nil {
		return err
	}
	defer func() {
		releasing, stop := context.WithTimeout(context.WithoutCancel(ctx), time.Second)
		defer stop()
		_, unlockErr := mutex.UnlockContext(releasing)
		err = errors.Join(err, unlockErr)
	}()

	held, cancel := context.WithDeadline(ctx, mutex.Until())
	defer cancel()
	return work(held)
}

func lockerOption(address string, ttl time.Duration) rueidislock.LockerOption {
	return rueidislock.LockerOption{
		ClientOption: rueidis.ClientOption{InitAddress: []string{address}},
		KeyValidity:  ttl,
		KeyMajority:  1,                         // one server; the same everywhere
		TryNextAfter: min(3*time.Second, ttl/2), // the timeout for a reply
		// Without this, each renewal causes the next one at once.
		NoLoopTracking: true,
	}
}

func withRueidislock(ctx context.Context, locker rueidislock.Locker,
	key string, wait time.Duration, work func(context.Context) error) error {
	// rueidislock ties a lock to the context that acquired it, so ctx
	// and the timeout may cancel that context only during the wait.
	lifetime, end := context.WithCancel(context.WithoutCancel(ctx))
	defer end()
	waiting, stop := context.WithTimeout(ctx, wait)
	defer stop()
	detach := context.AfterFunc(waiting, end)
	held, release, err := locker.WithContext(lifetime, key)
	if err == nil {
		defer release()
	}
	if !detach() {
		return waiting.Err()
	}
	if err != nil {
		return err
	}

	working, cancel := context.WithCancel(ctx)
	defer cancel()
	context.AfterFunc(held, cancel)
	err = work(working)
	if held.Err() != nil { // release reports no loss
		return errors.Join(err, rueidislock.ErrNotLocked)
	}
	return err
}
