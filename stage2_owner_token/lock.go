// Package ownertoken is stage 2: the key contains its owner's token (article 1, part 2).
package ownertoken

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
// A holder must NOT assume that it is alone: when its lease ends, others can acquire the
// lock. Unlock checks the owner, but the owner can change before the DEL arrives.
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
	return owner == token, err // a key with our token is ours
}

// release deletes the key if it had our token a moment ago. It returns
// how many keys it deleted: 1 or 0.
func (l *Lock) release(ctx context.Context, token string) (int64, error) {
	owner, err := l.client.Get(ctx, key(l.name)).Result()
	if errors.Is(err, redis.Nil) { // the key is gone
		return 0, nil
	}
	if err != nil || owner != token {
		return 0, err
	}
	// Stage 3 fixes this gap: our lease can end between GET and DEL.
	return l.client.Del(ctx, key(l.name)).Result()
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

// Unlock deletes the key if it has our token, and returns ErrNotHeld otherwise.
// If the client sends DEL twice, the second one finds no key, or deletes the next holder's.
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
