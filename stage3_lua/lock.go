// Package lua is stage 3: a script compares and deletes in one step (article 1, part 3).
package lua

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

// Lock is the lock at lock:{name}. One *Lock is one holder: a call that starts while
// another call on it is running returns ErrBusy and sends nothing.
// A holder must NOT assume that it is alone: when its lease ends, others can acquire the
// lock. Unlock never deletes their lock, but they may have worked at the same time.
type Lock struct {
	client redis.UniversalClient
	name   string
	busy   sync.Mutex // locked while a call runs
	token  string     // of this acquisition; empty when not held
}

// acquire creates the key with our token and its lease, unless the key
// exists. With GET, SET returns the value that the key had before.
func (l *Lock) acquire(
	ctx context.Context, token string, ttl time.Duration,
) (bool, error) {
	owner, err := l.client.Do(ctx, "SET", key(l.name), token,
		"NX", "PX", ttl.Milliseconds(), "GET").Text()
	if errors.Is(err, redis.Nil) { // the key was free, and is ours now
		return true, nil
	}
	// Stage 4 fixes this: a process that is refused cannot wait.
	return owner == token, err // a key with our token is ours
}

// release compares the token and deletes the key in one step. It returns
// how many keys it deleted: 1 or 0.
func (l *Lock) release(ctx context.Context, token string) (int64, error) {
	keys := []string{key(l.name)}
	return unlockScript.Run(ctx, l.client, keys, token).Int64() // unlock.lua
}

// New returns a Lock that is not held. TryLock reports invalid arguments.
func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client: client, name: name}
}

// TryLock acquires the lock for ttl, in whole milliseconds. It returns false if another
// process holds it. Errors: ErrInvalid, ErrHeld, or that of ctx or Redis. After an error
// of Redis the key may exist without a holder, for one ttl. TryLock needs Redis 7.0.
// It does not check how long the reply took: the lease may have ended when it returns true.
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
	taken, err := l.acquire(ctx, token, ttl) // also true after a resent SET
	if err != nil {
		return false, explain(err)
	}
	if taken {
		l.token = token
	}
	return taken, nil
}

// Unlock deletes the key if it has our token. ErrNotHeld: it does not, or the client sent the
// script twice. After an error of ctx or Redis the lock still counts as held: call Unlock again.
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
