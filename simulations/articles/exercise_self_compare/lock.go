// Exercise 6: a release that compares with itself (article 2).
//
// Unlock reads the value twice, and deletes the key if both values are equal. So a process can
// delete the lock of another. Find out with which value Unlock must compare the key.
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
	"crypto/rand"
	"errors"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"
)

// Lock is the lock at lock:{name}. One *Lock is one holder: a call that starts while
// another call on it is running returns ErrBusy and sends nothing.
type Lock struct {
	client redis.UniversalClient
	name   string
	busy   sync.Mutex // locked while a call runs
	held   bool
}

// New returns a Lock that is not held. TryLock reports invalid arguments.
func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client: client, name: name}
}

// TryLock acquires the lock for ttl, in whole milliseconds. It returns false if another
// process holds it. Errors: ErrInvalid, ErrHeld, or that of ctx or Redis. The value is unique.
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
	err := l.client.Do(ctx, "SET", key(l.name), rand.Text(), "NX", "PX", ttl.Milliseconds(), "GET").Err()
	if errors.Is(err, redis.Nil) { // the key was free
		l.held, err = true, nil
	}
	return l.held, err
}

// Unlock deletes the key if its value is the right one, and returns ErrNotHeld otherwise.
// After an error of ctx or Redis the lock still counts as held: call Unlock again.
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
	// TODO: whose lock is it?
	deleted := int64(0)
	value, err := l.client.Get(ctx, key(l.name)).Result()
	if err == nil {
		var again string
		again, err = l.client.Get(ctx, key(l.name)).Result()
		if value == again {
			deleted, err = l.client.Del(ctx, key(l.name)).Result()
		}
	}
	if err != nil && !errors.Is(err, redis.Nil) {
		return err
	}
	l.held = false
	if deleted == 0 {
		return ErrNotHeld
	}
	return nil
}
