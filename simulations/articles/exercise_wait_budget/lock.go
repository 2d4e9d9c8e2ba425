// Exercise 8: a time limit for sleeps only (article 3).
//
// Lock counts only its own sleeps. On a slow network each TryLock takes time, too, so the wait
// exceeds its limit. When ctx ends, Lock must return, and release a lock acquired after that.
//
//  1. Lock returns at the deadline of ctx or when ctx is cancelled, even while a command is
//     running.
//  2. A waiter acquires the lock within half a second of Unlock, or when the lease of a crashed
//     holder ends.
//  3. The rules of exercise 3 still apply.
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
var unlock = redis.NewScript(unlockSource)

// Lock is the lock at lock:{name}. One *Lock is one holder: a call that starts while TryLock
// or Unlock is running on it returns ErrBusy and sends nothing.
// A holder must NOT assume that it is alone: when its lease ends, others can acquire the
// lock. Unlock never deletes their lock, but they may have worked at the same time.
type Lock struct {
	client redis.UniversalClient
	name   string
	busy   sync.Mutex // locked while a call runs
	token  string     // of this acquisition; empty when not held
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
	before, err := l.client.Do(ctx, "SET", key(l.name), token, "NX", "PX", ttl.Milliseconds(), "GET").Text()
	if errors.Is(err, redis.Nil) || before == token { // the key was free, or the client sent SET twice
		l.token, err = token, nil
	}
	return l.token != "", err
}

// Lock waits for the lock and acquires it for ttl. The deadline of ctx limits the wait.
// Errors: those of TryLock, and context.DeadlineExceeded.
func (l *Lock) Lock(ctx context.Context, ttl time.Duration) error {
	left := time.Hour
	if deadline, ok := ctx.Deadline(); ok {
		left = time.Until(deadline)
	}
	// TODO: a call of TryLock takes time, too, and ctx may end in the middle of it.
	for ; left >= 0; left -= pause {
		taken, err := l.TryLock(context.WithoutCancel(ctx), ttl)
		if taken || err != nil {
			return err
		}
		time.Sleep(pause)
	}
	return context.DeadlineExceeded
}

// pause is the time between two attempts.
const pause = 100 * time.Millisecond

// Unlock deletes the key if it has our token, and returns ErrNotHeld otherwise.
// After an error of ctx or Redis the lock still counts as held: call Unlock again.
func (l *Lock) Unlock(ctx context.Context) error {
	if !l.busy.TryLock() {
		return ErrBusy
	}
	defer l.busy.Unlock()
	if l.token == "" {
		return ErrNotHeld
	}
	ctx = context.WithoutCancel(ctx) // ctx may have ended, because it limited the wait
	deleted, err := unlock.Run(ctx, l.client, []string{key(l.name)}, l.token).Int64()
	if err != nil {
		return err
	}
	l.token = ""
	if deleted == 0 {
		return ErrNotHeld
	}
	return nil
}
