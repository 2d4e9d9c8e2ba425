// Exercise 5: renew the lease, and report its loss.
//
// The work can take longer than the lease, so a goroutine, the watchdog, must renew it. The method
// Context() context.Context returns the context for the work. While no lock is held, it is already
// cancelled, with cause ErrNotHeld unless the lock was lost. The rules of exercises 3 and 4 still
// apply, but Lock may poll.
//
//  1. Renew. Every third of the TTL, reset the key's TTL if it still has our token. Context keeps
//     the values of the ctx that acquired the lock, but cancelling that ctx affects neither Context
//     nor the watchdog.
//  2. Stop. Unlock first cancels Context with cause ErrNotHeld and waits for the watchdog, which
//     returns at once unless it is waiting for Redis to reply. No renewal may follow.
//  3. Report the loss. Cancel Context with your own error ErrLost as the cause.
//
// These rules say when and how to report it:
//
//   - The lock is lost if a renewal finds no key or another token.
//   - It is also lost once 99 percent of the TTL has passed since the last successful SET or
//     renewal was sent.
//   - Report that on time even while a renewal hangs. By default, cancelling a context does not
//     interrupt a command that go-redis has sent.
//   - If a renewal returns an error, try again at the next third of the TTL.
//   - After a loss, every Unlock joins ErrLost to the error that it would otherwise return, such as
//     ErrNotHeld.
package exercise

import (
	"context"
	"crypto/rand"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"
)

// ErrLost is the cause with which Context ends when the lease could not be renewed.
var ErrLost = errors.New("lock: lost, the lease could not be kept")

var unlock = redis.NewScript(`-- unlock.lua: delete the lock if it is still ours.
if redis.call('GET', KEYS[1]) == ARGV[1] then
  return redis.call('DEL', KEYS[1])
end
return 0`)

// Lock is the lock at lock:{name}. One *Lock is one holder.
type Lock struct {
	client redis.UniversalClient
	name   string
	busy   sync.Mutex // locked while TryLock or Unlock runs
	token  string     // of this acquisition; empty when not held
	watch  atomic.Pointer[watchdog]
}

// watchdog renews the lease of one acquisition.
type watchdog struct {
	ctx    context.Context // the method Context returns it
	cancel context.CancelCauseFunc
	done   chan struct{} // closed when renew has returned
}

// renew runs in the goroutine of the watchdog. sent is the time just before TryLock sent SET.
func (l *Lock) renew(w *watchdog, token string, ttl time.Duration, sent time.Time) {
	// TODO step 1: renew the lease in a loop.
	// TODO step 3: report the loss with w.cancel(ErrLost).
}

// stop ends the watchdog, waits for it, and returns ErrLost if the lock was lost before.
func (w *watchdog) stop() error {
	// TODO step 2: end w.ctx, and wait for renew.
	return nil
}

// timeLeft returns how much longer the holder can rely on a lease. The lease can begin as soon as
// its command is sent. A hundredth is left out, because two clocks do not run at the same speed.
func timeLeft(sent time.Time, ttl time.Duration) time.Duration {
	return ttl.Truncate(time.Millisecond)/100*99 - time.Since(sent) // Redis counts whole milliseconds
}

// startWatchdog calls renew in a new goroutine.
func (l *Lock) startWatchdog(ctx context.Context, token string, ttl time.Duration, sent time.Time) *watchdog {
	w := &watchdog{done: make(chan struct{})}
	w.ctx, w.cancel = context.WithCancelCause(context.WithoutCancel(ctx))
	go func() {
		defer close(w.done)
		l.renew(w, token, ttl, sent)
	}()
	return w
}

// New returns a Lock that is not held.
func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client: client, name: name}
}

// TryLock acquires the lock for ttl. It returns false if another process holds it, and
// ErrLost if the lease was over before the reply arrived. Unlike stage 2, it also returns false
// if the client has sent SET twice; our key then stays until its lease ends.
func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	if !l.busy.TryLock() {
		return false, ErrBusy
	}
	defer l.busy.Unlock()
	if l.token != "" {
		return false, ErrHeld
	}
	if err := checkInput(ctx, l.client, l.name, ttl); err != nil {
		return false, err
	}
	token, sent := rand.Text(), time.Now()
	taken, err := l.client.SetNX(ctx, key(l.name), token, ttl).Result()
	if err != nil || !taken {
		return false, err
	}
	if timeLeft(sent, ttl) <= 0 { // the reply is so late that another process may hold the lock
		_, err := l.release(ctx, token)
		return false, errors.Join(ErrLost, err)
	}
	l.token = token
	l.watch.Store(l.startWatchdog(ctx, token, ttl, sent))
	return true, nil
}

// Lock tries to acquire the lock every 400ms, until ctx ends.
func (l *Lock) Lock(ctx context.Context, ttl time.Duration) error {
	for {
		if taken, err := l.TryLock(ctx, ttl); taken || err != nil && !errors.Is(err, ErrLost) {
			return err
		}
		select {
		case <-time.After(400 * time.Millisecond):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// Unlock deletes the key if it has our token, and returns ErrNotHeld otherwise.
func (l *Lock) Unlock(ctx context.Context) error {
	if !l.busy.TryLock() {
		return ErrBusy
	}
	defer l.busy.Unlock()
	if l.token == "" {
		return ErrNotHeld
	}
	lost := l.watch.Load().stop()
	deleted, err := l.release(ctx, l.token)
	if err != nil {
		return errors.Join(err, lost) // the lock still counts as held: call Unlock again
	}
	l.token = ""
	l.watch.Store(nil)
	if deleted == 0 {
		return errors.Join(ErrNotHeld, lost)
	}
	return lost
}

// release deletes the key if it has the token, even if ctx has ended because it limited the wait.
func (l *Lock) release(ctx context.Context, token string) (deleted int64, err error) {
	return unlock.Run(context.WithoutCancel(ctx), l.client, []string{key(l.name)}, token).Int64()
}

// Context is for the work under the lock. It ends when the lock is released or lost.
func (l *Lock) Context() context.Context {
	if w := l.watch.Load(); w != nil {
		return w.ctx
	}
	ctx, cancel := context.WithCancelCause(context.Background())
	cancel(ErrNotHeld)
	return ctx
}
