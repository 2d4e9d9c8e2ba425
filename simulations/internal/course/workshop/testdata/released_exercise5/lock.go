// An answer to exercise 5 of the first release, which began with the lock of stage 4.
package exercise

import (
	"context"
	"crypto/rand"
	_ "embed"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"
)

//go:embed lock.lua
var lockSource string
var lock = redis.NewScript(lockSource)

//go:embed unlock.lua
var unlockSource string
var unlock = redis.NewScript(unlockSource)

//go:embed extend.lua
var extendSource string
var extend = redis.NewScript(extendSource)

// ErrLost is the cause with which Context ends when the lease could not be renewed.
var ErrLost = errors.New("lock: lost, the lease could not be kept")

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
	held   bool
	watch  atomic.Pointer[watch]
}

// lease is one acquisition, from before the first attempt until the release.
type lease struct {
	token   string
	sent    time.Time
	ttl     time.Duration
	trouble atomic.Pointer[error] // why a waiter has no reply from Redis; nil after a reply
}

// New returns a Lock that is not held. TryLock and Lock report invalid arguments.
func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client: client, name: name}
}

// TryLock acquires the lock for ttl, in whole milliseconds. It returns false if another
// process holds it. Errors: ErrInvalid, ErrHeld, or that of ctx or Redis. After an error
// of Redis the lock may be ours: call TryLock again to find out, or Unlock.
func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return l.acquire(ctx, ttl, l.try)
}

// Lock waits for the lock and acquires it for ttl. The wait ends with ctx. A lock that is
// acquired after that is released; if this release is lost, or overtaken on the network,
// the key stays for one ttl. Errors: those of TryLock. While Redis does not reply, Lock
// tries again for one ttl at most; if ctx ends meanwhile, it joins both errors.
func (l *Lock) Lock(ctx context.Context, ttl time.Duration) error {
	_, err := l.acquire(ctx, ttl, l.wait)
	return err
}

type watch struct {
	ctx    context.Context
	cancel context.CancelCauseFunc
	ended  chan struct{}
}

// Context ends when the lock is unlocked or lost.
func (l *Lock) Context() context.Context {
	if w := l.watch.Load(); w != nil {
		return w.ctx
	}
	ctx, cancel := context.WithCancelCause(context.Background())
	cancel(ErrNotHeld)
	return ctx
}

func (l *Lock) keep(ctx context.Context, lease *lease) *watch {
	ctx, cancel := context.WithCancelCause(context.WithoutCancel(ctx))
	w := &watch{ctx, cancel, make(chan struct{})}
	token, ttl, sent := lease.token, lease.ttl, lease.sent
	go func() {
		defer close(w.ended)
		rest := func() time.Duration { return time.Until(sent.Add(ttl - ttl/100)) }
		expiry := time.AfterFunc(rest(), func() { cancel(ErrLost) })
		defer expiry.Stop()
		for {
			select {
			case <-time.After(ttl / 3):
			case <-ctx.Done():
				return
			}
			start := time.Now()
			extended, err := extend.Run(ctx, l.client, l.keys()[:1], token, ttl.Milliseconds()).Int64()
			switch {
			case err != nil: // try again after another third, until the lease expires
			case extended == 0:
				cancel(ErrLost)
			default:
				sent = start
				expiry.Reset(rest())
			}
		}
	}()
	return w
}

// Unlock deletes the key if it has our token, and returns ErrNotHeld otherwise. It works
// even if ctx has ended; the client's timeouts limit it. After an error of Redis the lock
// still counts as held: call Unlock again. Redis remembers a release for one ttl, so that
// a second call, or a client that sends the script twice, gets the same answer.
func (l *Lock) Unlock(ctx context.Context) error {
	if !l.busy.TryLock() {
		return ErrBusy
	}
	defer l.busy.Unlock()
	if l.lease == nil {
		return ErrNotHeld
	}
	l.held = true // until Redis replies
	var lost error
	if w := l.watch.Load(); w != nil {
		w.cancel(ErrNotHeld)
		<-w.ended
		if errors.Is(context.Cause(w.ctx), ErrLost) {
			lost = ErrLost
		}
	}
	deleted, err := l.release(ctx, l.lease)
	if err != nil {
		return errors.Join(err, lost)
	}
	l.lease, l.held = nil, false
	if deleted == 0 {
		return errors.Join(ErrNotHeld, lost)
	}
	return lost
}

// acquire makes the attempt, which is l.try or l.wait, and stores its result.
func (l *Lock) acquire(ctx context.Context, ttl time.Duration, attempt attempt) (bool, error) {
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
	l.watch.Store(nil)
	if l.lease == nil {
		l.lease = &lease{token: rand.Text()}
	}
	l.lease.ttl = ttl
	taken, keep, err := l.beside(ctx, l.lease, attempt)
	if !keep {
		l.lease = nil
	}
	l.held = taken
	if taken {
		l.watch.Store(l.keep(ctx, l.lease))
	}
	return taken, err
}

func (l *Lock) try(ctx context.Context, lease *lease) (bool, error) {
	left, err := l.ask(ctx, lease, false)
	return err == nil && left == 0, err
}

// ask returns 0 if the lock is ours now, and otherwise how long another still holds it.
// With queue, it also joins the queue of waiters that Unlock wakes.
func (l *Lock) ask(ctx context.Context, lease *lease, queue bool) (left time.Duration, err error) {
	sent := time.Now()
	ms, err := lock.Run(ctx, l.client, l.keys(), lease.token, lease.ttl.Milliseconds(), queue).Int64()
	if err == nil && ms == 0 {
		lease.sent = sent
	}
	return time.Duration(ms) * time.Millisecond, err
}

// release deletes the key if it is ours, leaves the queue, and stores a receipt, which lasts
// as long as the client may send this again: one TTL, and at least a second.
func (l *Lock) release(ctx context.Context, lease *lease) (deleted int64, err error) {
	limit := max(lease.ttl, time.Second)
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), limit)
	defer cancel()
	keys := append(l.keys(), key(l.name)+":"+lease.token)
	return unlock.Run(ctx, l.client, keys, lease.token, limit.Milliseconds()).Int64()
}

func (l *Lock) keys() []string { return []string{key(l.name), key(l.name) + ":waiters"} }
