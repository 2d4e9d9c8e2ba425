// Package blocking is stage 4: Lock waits for the lock, until its context ends (article 3).
//
// The idea is the loop in wait. Each detail has its own file: the wake-up (subscription.go),
// the time of the next request (retry.go), a context that ends during a command (attempt.go),
// and a Cluster that moves the keys (cluster.go).
package blocking

import (
	"context"
	"crypto/rand"
	"sync"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"
)

// Lock is the lock at lock:{name}. One *Lock is one holder: a call that starts while
// another call on it is running returns ErrBusy and sends nothing.
//
// A holder must NOT assume that it is alone: when its lease ends, others can acquire the
// lock. A waiter must NOT assume that it is next: a newcomer can acquire the lock first.
type Lock struct {
	client redis.UniversalClient
	name   string
	busy   sync.Mutex // locked while a call runs
	lease  *lease     // acquired, or possibly acquired after an error
	held   bool       // acquired for certain
}

// request returns 0 if the lock is ours now, and otherwise how long another still holds it.
// With queue, it also joins the queue of waiters that Unlock wakes.
func (l *Lock) request(ctx context.Context, lease *lease, queue bool) (left time.Duration, err error) {
	ms, err := l.untilMoved(ctx, lease.ttl, func() *redis.Cmd {
		// Stage 5 fixes this: the lease ends after one TTL, even if the holder is still working.
		return lock.Run(ctx, l.client, l.lockKeys(), lease.token, lease.ttl.Milliseconds(), queue)
	}).Int64()
	return time.Duration(ms) * time.Millisecond, explain(err)
}

// release deletes the key if it is ours, leaves the queue, and stores a receipt, which lasts
// as long as the client may send this again: one TTL, and at least a second.
func (l *Lock) release(ctx context.Context, lease *lease) (deleted int64, err error) {
	limit := max(lease.ttl, time.Second)
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), limit)
	defer cancel()
	return l.untilMoved(ctx, limit, func() *redis.Cmd {
		return unlock.Run(ctx, l.client, l.unlockKeys(lease), lease.token, limit.Milliseconds())
	}).Int64()
}

// wait sends requests until the lock is ours. In between, it sleeps until a release wakes it,
// until the holder's lease has ended (a crashed holder wakes no waiter), or until ctx ends.
func (l *Lock) wait(ctx context.Context, lease *lease) (bool, error) {
	wakeUps := l.newSubscription(lease)
	defer wakeUps.close()
	retry := retryPolicy{lease: lease}
	for {
		sent := time.Now()
		left, err := l.request(ctx, lease, wakeUps.confirmed)
		if err == nil && left == 0 {
			return true, nil
		}
		due, err := retry.next(sent, wakeUps.confirmed, left, err)
		if err != nil {
			return false, err
		}
		if err := wakeUps.sleep(ctx, due); err != nil {
			return false, err
		}
	}
}

// lease is one acquisition, from before the first attempt until the release.
type lease struct {
	token   string
	ttl     time.Duration
	lastErr atomic.Pointer[error] // why a waiter has no reply from Redis; nil after a reply
}

// New returns a Lock that is not held. TryLock and Lock report invalid arguments.
//
// Use a separate client for locks, with the default options of go-redis. While other commands
// keep all connections of a client busy, no lock can be released.
func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client: client, name: name}
}

// TryLock acquires the lock for ttl, in whole milliseconds. It returns false if another
// process holds it. Errors: ErrInvalid, ErrHeld, or that of ctx or Redis. After an error
// of Redis the lock may be ours: call TryLock again to find out, or Unlock.
// The second call never shortens a lease that the first one has acquired.
func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return l.runAttempt(ctx, ttl, l.try)
}

// Lock waits for the lock and acquires it for ttl. The wait ends with ctx. A lock that is
// acquired after that is released; if this release is lost, or overtaken on the network,
// the key stays for one ttl. Errors: those of TryLock. While Redis does not reply, Lock
// tries again for one ttl at most; if ctx ends meanwhile, it joins both errors.
func (l *Lock) Lock(ctx context.Context, ttl time.Duration) error {
	_, err := l.runAttempt(ctx, ttl, l.wait)
	return err
}

// Unlock deletes the key if it has our token, and returns ErrNotHeld otherwise. It works
// even if ctx has ended; the client's timeouts limit it, or one ttl while a Cluster moves
// the key. After an error of Redis the lock still counts as held: call Unlock again. Redis
// remembers a release for one ttl: a second call, or a resent script, gets the same answer.
func (l *Lock) Unlock(ctx context.Context) error {
	if !l.busy.TryLock() {
		return ErrBusy
	}
	defer l.busy.Unlock()
	if l.lease == nil {
		return ErrNotHeld
	}
	l.held = true // until Redis replies
	deleted, err := l.release(ctx, l.lease)
	if err != nil {
		return err
	}
	l.lease = nil
	l.held = false
	if deleted == 0 {
		return ErrNotHeld
	}
	return nil
}

// runAttempt makes the attempt, which is l.try or l.wait, and stores its result.
func (l *Lock) runAttempt(ctx context.Context, ttl time.Duration, attempt attempt) (bool, error) {
	if !l.busy.TryLock() {
		return false, ErrBusy
	}
	defer l.busy.Unlock()
	if l.held {
		return false, ErrHeld
	}
	if err := checkInput(ctx, l.client, l.name, ttl); err != nil {
		return false, err
	}
	if l.lease == nil {
		l.lease = &lease{token: rand.Text()}
	}
	l.lease.ttl = ttl
	taken, keep, err := l.attemptAsync(ctx, l.lease, attempt)
	if !keep {
		l.lease = nil
	}
	l.held = taken
	return taken, err
}
