// Exercise 2: store an owner token.
//
// A holder that unlocks after its lease has ended deletes the key of the next holder. Store a
// token in the key, and change Unlock so that it deletes the key only if it has this token.
//
//  1. Every acquisition stores a new, random token in the key, even on the same *Lock.
//  2. If the key is gone or has another token, Unlock changes nothing in Redis, and returns
//     ErrNotHeld. Then the *Lock can acquire the lock again.
//  3. The lock is one key, lock:{name}, with the requested TTL. Do not use a second key.
//  4. If another process holds the lock, TryLock returns false and no error, and changes nothing.
//  5. The methods keep their checks and errors (input.go). If they cannot reach Redis, they return
//     the error, and Unlock can be called again.
package exercise

import (
	"context"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"
)

// Lock is the lock at lock:{name}. One *Lock is one holder: while TryLock or Unlock runs,
// another call of either returns ErrBusy and sends nothing.
// A holder must NOT assume that it is alone: when its lease ends, others can acquire the
// lock while it is still working.
type Lock struct {
	client redis.UniversalClient
	name   string
	busy   sync.Mutex // locked while TryLock or Unlock runs
	held   bool
}

// acquire creates the key together with its lease, unless the key exists.
// With a TTL, SetNX sends one command: SET with NX, and EX or PX.
func (l *Lock) acquire(
	ctx context.Context, ttl time.Duration,
) (bool, error) {
	return l.client.SetNX(ctx, key(l.name), "held", ttl).Result()
}

// release frees the lock in Redis, and returns the number of keys that it has deleted.
func (l *Lock) release(ctx context.Context) (int64, error) {
	// TODO: delete the key only if it has our token. (acquire must store it there.)
	return l.client.Del(ctx, key(l.name)).Result()
}

// New returns a Lock that is not held. TryLock reports invalid arguments.
func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client: client, name: name}
}

// TryLock acquires the lock for ttl, in whole milliseconds. It returns false if the key
// exists, also because the client sent the command twice. Errors: ErrInvalid, ErrHeld,
// or that of ctx or Redis. After an error of Redis the key may exist without a holder,
// for one ttl.
func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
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
	taken, err := l.acquire(ctx, ttl)
	if err != nil {
		return false, err
	}
	if taken {
		l.held = true
	}
	return taken, nil
}

// Unlock releases the lock, or returns ErrNotHeld if it finds nothing to release.
// After an error of Redis the lock still counts as held: call Unlock again.
func (l *Lock) Unlock(ctx context.Context) error {
	if !l.busy.TryLock() {
		return ErrBusy
	}
	defer l.busy.Unlock()
	if !l.held {
		return ErrNotHeld
	}
	if err := checkContext(ctx); err != nil {
		return err
	}
	deleted, err := l.release(ctx)
	if err != nil {
		return err
	}
	l.held = false
	if deleted == 0 {
		return ErrNotHeld
	}
	return nil
}
