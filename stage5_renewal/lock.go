// Package renewal is stage 5: a watchdog renews the lease, and reports its loss.
//
// The watchdog is renewLoop in renew.go. It calls extend, below, every third of the TTL, and
// cancels Context before the lease can end. Waiting works as in stage 4.
//
// To use the lock, call WithLock.
//
// # How long WithLock can take
//
// The wait includes the time that requests take, so a wait that is shorter
// than a round trip never acquires the lock. If the server is unresponsive,
// WithLock returns when the wait is over or ctx is cancelled. With a wait of 0,
// only ctx and the client's timeouts limit the attempt.
//
// The release after the work ignores ctx, and only the client's timeouts limit
// it. The optional part of lesson 5 has the times for the default options.
package renewal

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
// A holder must NOT assume that its next write is safe because Context has not ended. The
// process can be paused between the check and the write, and Context can take some
// milliseconds to end after that. Only the store can refuse a late write.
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
	defer func() { lease.noteReply(retryIn, err) }() // for WithLock
	reply, sent := l.run(ctx, lease.ttl, lockScript, l.lockKeys(),
		lease.token, lease.ttl.Milliseconds(), subscribed)
	lease.sent = sent
	ms, err := reply.Int64()
	if err == nil && ms == 0 && !lease.valid() {
		return 0, ErrLost // the reply took longer than the lease
	}
	return time.Duration(ms) * time.Millisecond, explainLPOS(err)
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
	ttl     time.Duration         // in whole milliseconds, as sent
	sent    time.Time             // just before the last request, or the last successful renewal
	lastErr atomic.Pointer[error] // why a waiter has no reply from Redis; nil after a reply

	// busyUntil is when the other holder's lease expires, if Redis's latest
	// reply was that the lock is held. WithLock reads it.
	busyUntil atomic.Pointer[time.Time]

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

// TryLock acquires the lock and renews it every third of ttl. It returns false if another process
// holds it. Errors: ErrInvalid, ErrHeld, ErrLost if the lease has ended before it returns, or that
// of ctx or Redis. After ErrLost or an error of Redis the lock may be ours: TryLock again, or Unlock.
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

// Context returns the context for the work. It ends with cause ErrLost
// before the lease can end, or at the next renewal if the key was deleted,
// and with cause ErrNotHeld at Unlock. While the lock is not held, the
// context that Context returns has already ended.
func (l *Lock) Context() context.Context {
	if w := l.watchdog.Load(); w != nil {
		return w.ctx
	}
	return notHeldContext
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
