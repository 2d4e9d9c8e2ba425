package peers

import (
	"cmp"
	"context"
	"errors"
	"math/rand/v2"
	"time"

	"github.com/bsm/redislock"
	"github.com/go-redsync/redsync/v4"
	"github.com/redis/go-redis/v9"
	"github.com/redis/rueidis"
	"github.com/redis/rueidis/rueidislock"
)

// simulations/docs/choosing-a-lock.md shows these functions for readers to copy, so they use nothing of the lab.
// The tables of verdicts use the same options, except for clientOptions and DisableRetry, which they cannot apply.

// errBusy means that we gave up waiting, and that Redis's last reply
// said that the lock was held. work was not called.
var errBusy = errors.New("the lock is busy")

func withRedislock(ctx context.Context, client redis.Scripter, key string,
	ttl, wait time.Duration, work func(context.Context) error) (err error) {
	waiting, stop := context.WithTimeout(ctx, wait)
	defer stop()
	cause := context.DeadlineExceeded
	// Pass ctx, not waiting, so that the timeout cannot hide an error.
	lock, err := redislock.Obtain(ctx, client, key, ttl, nil)
	for errors.Is(err, redislock.ErrNotObtained) {
		cause = errBusy
		select {
		case <-waiting.Done():
			return cmp.Or(ctx.Err(), cause)
		case <-time.After(100 * time.Millisecond):
			lock, err = redislock.Obtain(ctx, client, key, ttl, nil)
		}
	}
	if err != nil {
		return err
	}
	releasing := context.WithoutCancel(ctx)
	if waiting.Err() != nil { // the lock came too late
		return cmp.Or(lock.Release(releasing), ctx.Err(), cause)
	}
	defer func() { err = errors.Join(err, lock.Release(releasing)) }()

	// Obtain does not say when the lease expires, so ask Redis.
	asked := time.Now()
	left, err := lock.TTL(ctx)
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
	return &redis.Options{
		Addr: address,
		// By default, go-redis ignores deadlines while it waits for a reply.
		ContextTimeoutEnabled: true,
		// Slow retries would hide "connection refused" behind a timeout.
		DialerRetries:   1,
		MaxRetries:      1,
		MinRetryBackoff: -1, // no pause
	}
}

func withRedsync(ctx context.Context, servers *redsync.Redsync, key string,
	ttl, wait time.Duration, work func(context.Context) error) (err error) {
	deadline := time.Now().Add(wait)
	waiting, stop := context.WithDeadline(ctx, deadline)
	defer stop()
	mutex := servers.NewMutex(key, redsync.WithExpiry(ttl))
	// LockContext would return the same error for every cause.
	var cause error
	for {
		if err = mutex.TryLockContext(waiting); err == nil {
			break
		}
		if errors.As(err, new(*redsync.ErrTaken)) {
			cause = errBusy
		} else if time.Now().Before(deadline) { // it was not cut short
			cause = err
		}
		select {
		case <-waiting.Done():
			return cmp.Or(ctx.Err(), cause, err)
		case <-time.After(50*time.Millisecond + rand.N(200*time.Millisecond)):
		}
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
		ClientOption: rueidis.ClientOption{
			InitAddress:  []string{address},
			DisableRetry: true, // or a dead server blocks a call for one TTL
		},
		KeyValidity:  ttl,
		KeyMajority:  1,                         // one server; the same everywhere
		TryNextAfter: min(3*time.Second, ttl/2), // the timeout for a reply
		// Without this, each renewal causes the next one at once.
		NoLoopTracking: true,
	}
}

func withRueidislock(ctx context.Context, locker rueidislock.Locker,
	key string, wait time.Duration, work func(context.Context) error) error {
	waiting, stop := context.WithTimeout(ctx, wait)
	defer stop()
	cause := context.DeadlineExceeded
	held, release, err := acquire(ctx, key, locker.TryWithContext)
	// WithContext hides errors and can sleep forever after one. So call
	// it for a second at a time, and use TryWithContext to get the error.
	for err != nil {
		cause = err
		if errors.Is(err, rueidislock.ErrNotLocked) {
			cause = errBusy
		}
		round, endRound := context.WithTimeout(waiting, time.Second)
		held, release, err = acquire(round, key, locker.WithContext)
		endRound()
		if err == nil {
			break
		}
		if waiting.Err() != nil || errors.Is(cause, rueidislock.ErrLockerClosed) {
			return cmp.Or(ctx.Err(), cause)
		}
		held, release, err = acquire(ctx, key, locker.TryWithContext)
	}
	defer release()
	if waiting.Err() != nil { // the lock came too late
		return cmp.Or(ctx.Err(), cause)
	}

	working, cancel := context.WithCancel(ctx)
	defer cancel()
	context.AfterFunc(held, cancel)
	err = work(working)
	if held.Err() != nil { // release reports no loss
		return errors.Join(err, rueidislock.ErrNotLocked)
	}
	return errors.Join(err) // never errBusy itself, even from a nested call
}

// acquire lets ctx cancel the wait, but not a lock that is already held.
// rueidislock ties a lock to the context that acquired it.
func acquire(ctx context.Context, key string,
	lock func(context.Context, string) (context.Context, context.CancelFunc, error),
) (context.Context, context.CancelFunc, error) {
	if ctx.Err() != nil {
		return nil, nil, ctx.Err()
	}
	lifetime, end := context.WithCancel(context.WithoutCancel(ctx))
	detach := context.AfterFunc(ctx, end)
	held, release, err := lock(lifetime, key)
	if !detach() && err == nil {
		release()
		return nil, nil, ctx.Err()
	}
	return held, release, err
}
