// Exercise 3: compare and delete atomically.
//
// A process can be paused between GET and DEL, so that its DEL arrives too late. Replace both with
// one Lua script, in a string or in a new file unlock.lua that you embed. The page
// simulations/docs/handout.md shows how to write and run a script.
//
//  1. If the key is gone or has another token, Unlock changes nothing in Redis, and returns
//     ErrNotHeld. Then the *Lock can acquire the lock again.
//  2. Every acquisition stores a new, random token in the key, even on the same *Lock.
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

// release frees the lock in Redis, and returns the number of keys that it has deleted.
func (l *Lock) release(ctx context.Context, token string) (int64, error) {
	// TODO: one script instead of GET, compare, DEL.
	owner, err := l.client.Get(ctx, key(l.name)).Result()
	if errors.Is(err, redis.Nil) { // the key is gone
		return 0, nil
	}
	if err != nil || owner != token {
		return 0, err
	}
	return l.client.Del(ctx, key(l.name)).Result()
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
	if err := checkContext(ctx); err != nil {
		return err
	}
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
