// Exercise 4: wake a waiter on release.
//
// The method Lock(ctx context.Context, ttl time.Duration) error waits until it has acquired the
// lock for ttl. Make it work in two steps.
//
//  1. Be prompt. A waiter acquires the lock within half a second of Unlock, however long it has
//     waited. If the holder crashes, a waiter acquires the lock when the lease ends.
//  2. Do not poll. A waiter sends at most 12 commands in a wait of 9s. It does not miss a release,
//     even if it is paused between any two commands. The page simulations/docs/handout.md has the
//     calls for Pub/Sub.
//
// In both steps:
//
//   - When ctx ends, Lock returns the error of ctx, and does not acquire the lock later.
//   - Unlike before, Unlock releases the lock even if its ctx has ended.
//   - No goroutine and no subscription remains after Lock.
//   - The other rules of exercise 3 still apply, but you may use more keys if they have a TTL.
package exercise

import (
	"context"
	"crypto/rand"
	_ "embed"
	"errors"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"
)

//go:embed unlock.lua
var unlockSource string
var unlockScript = redis.NewScript(unlockSource)

// Lock is the lock at lock:{name}. One *Lock is one holder: while TryLock or Unlock runs,
// another call of either returns ErrBusy and sends nothing.
// A holder must NOT assume that it is alone: when its lease ends, others can acquire the
// lock while it is still working.
type Lock struct {
	client redis.UniversalClient
	name   string
	busy   sync.Mutex // locked while TryLock or Unlock runs
	token  string     // of this acquisition; empty when not held
}

// acquire creates the key with our token and its lease, unless the key exists.
func (l *Lock) acquire(
	ctx context.Context, token string, ttl time.Duration,
) (bool, error) {
	owner, err := l.client.Do(ctx, "SET", key(l.name), token,
		"NX", "PX", ttl.Milliseconds(), "GET").Text()
	if errors.Is(err, redis.Nil) { // the key was free
		return true, nil
	}
	return owner == token, err // the key has our token if the client sent SET twice
}

// release compares the token and deletes the key in one step.
func (l *Lock) release(ctx context.Context, token string) (int64, error) {
	keys := []string{key(l.name)}
	return unlockScript.Run(ctx, l.client, keys, token).Int64()
}

// New returns a Lock that is not held. TryLock reports invalid arguments.
func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client: client, name: name}
}

// TryLock acquires the lock for ttl, in whole milliseconds. It returns false if another
// process holds it. Errors: ErrInvalid, ErrHeld, or that of ctx or Redis. After an error
// of Redis the key may exist without a holder, for one ttl. TryLock needs Redis 7.0.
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
	token := rand.Text()
	taken, err := l.acquire(ctx, token, ttl)
	if err != nil {
		return false, err
	}
	if taken {
		l.token = token
	}
	return taken, nil
}

// Lock waits for the lock and acquires it for ttl. The wait ends with ctx.
// Errors: those of TryLock, and that of ctx.
func (l *Lock) Lock(ctx context.Context, ttl time.Duration) error {
	for {
		taken, err := l.TryLock(ctx, ttl)
		if taken || err != nil {
			return err
		}
		left, err := l.client.PTTL(ctx, key(l.name)).Result()
		if err != nil {
			return err
		}
		// TODO step 1: notice a release, and not only the end of the lease.
		// TODO step 2: let Unlock wake the waiter.
		select {
		case <-time.After(max(left, time.Millisecond)):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// Unlock deletes the key if it has our token, and returns ErrNotHeld otherwise.
// After an error of Redis the lock still counts as held: call Unlock again.
func (l *Lock) Unlock(ctx context.Context) error {
	if !l.busy.TryLock() {
		return ErrBusy
	}
	defer l.busy.Unlock()
	if l.token == "" {
		return ErrNotHeld
	}
	ctx = context.WithoutCancel(ctx) // ctx may have ended, because it limited the wait
	deleted, err := l.release(ctx, l.token)
	if err != nil {
		return err
	}
	l.token = ""
	if deleted == 0 {
		return ErrNotHeld
	}
	return nil
}
