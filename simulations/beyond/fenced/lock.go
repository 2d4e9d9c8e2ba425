// Package fenced is stage 5 with a fencing token: a number that grows with every
// acquisition, so that a Store can refuse a write that comes too late.
//
// The counter is the key lock:{name}:fence, which has no TTL. Redis keeps it for every name that
// was ever used, so use a limited set of names. Do not delete a counter while its name can still be
// used: the tokens start again at 1, and the store refuses new holders, but accepts an old one.
//
// A holder may read and write several times, and can be refused between two writes. Put writes that
// belong together in one transaction, and roll it back if one of them is refused.
//
// A token protects only the store that checks it. A refused write does not undo a call to another
// service, which needs an idempotency key. The token cannot be that key, because it changes with
// every acquisition.
package fenced

import (
	"context"
	"crypto/rand"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"
)

// Lock is the lock at lock:{name}. One *Lock is one holder: a call that starts while
// another call on it is running returns ErrBusy and sends nothing.
//
// A holder must send FencingToken with every read and every write, and must NOT assume that
// the token is enough: the store has to compare it. The counter is in the same Redis as the
// lock, so a failover can lose both, and the same token is issued twice.
// A waiter must NOT assume that it is next: a newcomer can acquire the lock first.
type Lock struct {
	client   redis.UniversalClient
	name     string
	busy     sync.Mutex // locked while a call runs
	state    lockState
	lease    *leaseInfo // the current acquisition, unless the state is idle
	watchdog atomic.Pointer[watchdog]
}

// extend renews the lease, and reports whether the key still had our token. The watchdog
// calls it while the lock is held: see renewLoop.
func (l *Lock) extend(ctx context.Context, lease *leaseInfo) (bool, error) {
	keys := []string{key(l.name)}
	return extendScript.Run(ctx, l.client, keys, lease.token, lease.ttl.Milliseconds()).Bool()
}

// request runs lock.lua once. It returns 0 if the lock is ours now, and
// otherwise when to try again. A waiter that is subscribed also joins the
// queue of waiters that Unlock wakes.
func (l *Lock) request(
	ctx context.Context, lease *leaseInfo, subscribed bool,
) (retryIn time.Duration, err error) {
	reply, sent := l.run(ctx, lease.ttl, lockScript, l.lockKeys(),
		lease.token, lease.ttl.Milliseconds(), subscribed)
	lease.sent = sent
	numbers, err := reply.Int64Slice()
	if err != nil {
		return 0, explainLPOS(err)
	}
	if len(numbers) == 2 { // the lock is ours
		lease.fence = numbers[1]
		if !lease.valid() {
			return 0, ErrLost // the reply took longer than the lease
		}
	}
	return time.Duration(numbers[0]) * time.Millisecond, nil
}

// release deletes the key if it is ours, leaves the queue, and stores a receipt, which lasts
// as long as the client may send this again: one TTL, and at least a second.
func (l *Lock) release(ctx context.Context, lease *leaseInfo) (deleted int64, err error) {
	limit := max(lease.ttl, time.Second)
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), limit)
	defer cancel()
	reply, _ := l.run(ctx, limit, unlockScript, l.unlockKeys(lease), lease.token, limit.Milliseconds())
	return reply.Int64()
}

// wait sends requests until the lock is ours. In between, it sleeps until
// a release wakes it, until the holder's lease has ended (a crashed holder
// wakes no waiter), or until ctx ends.
func (l *Lock) wait(ctx context.Context, lease *leaseInfo) (bool, error) {
	wakeUps := l.newSubscription(lease)
	defer wakeUps.close()
	retry := retryPolicy{lease: lease}
	for {
		started := time.Now()
		retryIn, err := l.request(ctx, lease, wakeUps.subscribed)
		switch {
		case err == nil && retryIn == 0: // the lock is ours
			return true, nil
		case err == nil: // another process holds it
			retryIn = retry.afterRefusal(retryIn, wakeUps.subscribed)
		default: // the request failed: give up, or try again soon
			if giveUp := retry.afterFailure(started, err); giveUp {
				return false, err
			}
			retryIn = retryDelay(lease.ttl)
		}
		// Count from started: the process may have been paused since then.
		err = wakeUps.sleep(ctx, started.Add(retryIn))
		if err != nil {
			return false, err
		}
	}
}

// leaseInfo describes one acquisition, from before the first attempt until the release.
type leaseInfo struct {
	token   string
	fence   int64
	ttl     time.Duration         // in whole milliseconds, as sent
	sent    time.Time             // just before the last request, or the last successful renewal
	lastErr atomic.Pointer[error] // why a waiter has no reply from Redis; nil after a reply

	// abandoned is true after Lock has given up and sent a release. That can still arrive, and
	// would delete a new key with the same token.
	abandoned bool
}

// New returns a Lock that is not held. TryLock and Lock report invalid arguments.
//
// Use a separate client for locks, with the default options of go-redis. While other commands
// keep all connections of a client busy, no lock can be renewed or released.
func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client: client, name: name}
}

// TryLock acquires the lock and renews it every third of ttl. It returns false if another
// process holds it. Errors: ErrInvalid, ErrHeld, that of ctx or Redis, or ErrLost if the lease
// has ended before it returns. After the last two the lock may be ours: TryLock again, or Unlock.
// The second call never shortens a lease that the first one has acquired.
func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return l.acquire(ctx, ttl, l.try)
}

// Lock waits for the lock and acquires it like TryLock. The wait ends with ctx, and only ctx
// limits its time. Errors: those of TryLock.
//
// If a request fails or its reply comes after the lease has expired, Lock tries
// again. It gives up once at least three requests in a row have failed and one
// ttl has passed since the first. That includes the replies LOADING, READONLY,
// CLUSTERDOWN, MASTERDOWN and NOREPLICAS. If Redis rejects the first request
// for another reason, such as a wrong password, Lock gives up at once.
//
// A request can last as long as the client's timeouts allow, by default five
// seconds or more. If ctx is cancelled after a failed request, Lock joins both
// errors. It returns ErrLost if the lease expires during a pause just before
// it returns.
//
// When Lock gives up, or acquires the lock after ctx has ended, it tries once to release the key.
// If this release is lost, or overtaken on the network, the key stays for one ttl.
// If its subscription hangs, Lock gets no wake-up, and notices a release within ten seconds.
func (l *Lock) Lock(ctx context.Context, ttl time.Duration) error {
	_, err := l.acquire(ctx, ttl, l.orAbandon(l.wait))
	return err
}

// Context is for the work under the lock. It ends with cause ErrLost before the lease can end,
// or at the next renewal if the key was deleted, and with cause ErrNotHeld at Unlock. While the
// lock is not held, it has ended.
func (l *Lock) Context() context.Context {
	if w := l.watchdog.Load(); w != nil {
		return w.ctx
	}
	return notHeldContext
}

// FencingToken returns the number of this acquisition, greater than all numbers before it and
// below 2^53. Send it with every read and every write. It stays the same after the lock is lost
// or released, and is 0 after an attempt that did not acquire the lock.
// See Kleppmann, "How to do distributed locking" (2016).
func (l *Lock) FencingToken() int64 {
	if w := l.watchdog.Load(); w != nil {
		return w.fence
	}
	return 0
}

// Unlock stops the watchdog, and deletes the key if it has our token; otherwise it returns
// ErrNotHeld. It joins ErrLost if Context had ended with that cause. It works even if ctx has
// ended; the client's timeouts limit it, or one ttl while a Cluster moves the key. After an
// error of Redis the lock still counts as held: call Unlock again. Redis remembers a release
// for one ttl: a second call, or a resent script, gets the same answer.
func (l *Lock) Unlock(ctx context.Context) error {
	if !l.busy.TryLock() {
		return ErrBusy
	}
	defer l.busy.Unlock()
	if l.state == idle {
		return ErrNotHeld
	}
	var lost error
	if w := l.watchdog.Load(); w != nil { // there is none after a failed attempt
		lost = w.stop()
	}
	l.state = releasing
	deleted, err := l.release(ctx, l.lease)
	if err != nil {
		return errors.Join(err, lost)
	}
	l.state = idle
	if deleted == 0 {
		return errors.Join(ErrNotHeld, lost)
	}
	return lost
}

// acquire makes the attempt, which is l.try or l.wait, and stores the new state.
func (l *Lock) acquire(ctx context.Context, ttl time.Duration, attempt attemptFunc) (bool, error) {
	if !l.busy.TryLock() {
		return false, ErrBusy
	}
	defer l.busy.Unlock()
	if l.state == held || l.state == releasing {
		return false, ErrHeld
	}
	err := checkInput(ctx, l.client, l.name, ttl)
	if err != nil {
		return false, err
	}
	if l.state == idle || l.lease.abandoned {
		l.lease = &leaseInfo{token: rand.Text()}
	}
	l.lease.ttl = ttl.Truncate(time.Millisecond)
	l.watchdog.Store(nil)
	l.state, err = l.attemptAsync(ctx, l.lease, attempt)
	if l.state == held {
		l.watchdog.Store(l.startWatchdog(ctx, l.lease))
	}
	return l.state == held, err
}
