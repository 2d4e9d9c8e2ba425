// Exercise 7: a token that all processes share (article 2).
//
// The script compares and deletes atomically, but a late release by A still deletes the lock of B.
// Find out which token B has stored.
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
	_ "embed"
	"errors"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"
)

//go:embed unlock.lua
var unlockSource string
var unlock = redis.NewScript(unlockSource)

// TODO: whose token is this?
const constantToken = "unique"

// Lock is the lock at lock:{name}. One *Lock is one holder: a call that starts while
// another call on it is running returns ErrBusy and sends nothing.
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
// process holds it. Errors: ErrInvalid, ErrHeld, or that of ctx or Redis.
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
	token := constantToken
	err := l.client.Do(ctx, "SET", key(l.name), token, "NX", "PX", ttl.Milliseconds(), "GET").Err()
	if errors.Is(err, redis.Nil) { // the key was free
		l.token, err = token, nil
	}
	return l.token != "", err
}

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
	if err := checkContext(ctx); err != nil {
		return err
	}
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
