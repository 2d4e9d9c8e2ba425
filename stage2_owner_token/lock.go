// Package ownertoken implements stage 2, in which the key stores a token that
// identifies its owner (article 1, part 2).
package ownertoken

import (
	"context"
	"crypto/rand"
	"errors"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"
)

// A Lock is a distributed lock stored at the key lock:{name}. Each Lock
// represents a single holder, so a call made while another is in progress
// returns ErrBusy without contacting Redis.
//
// A holder must not assume that it is alone, because another process can
// acquire the lock once the lease expires. Unlock checks the owner, but the
// owner can change before the DEL arrives.
type Lock struct {
	client redis.UniversalClient
	name   string
	busy   sync.Mutex // locked while a call is in progress
	token  string     // identifies this acquisition; empty when not held
}

// acquire creates the key with our token and a lease, unless the key
// exists. The GET option makes SET return the key's previous value.
func (l *Lock) acquire(
	ctx context.Context, token string, ttl time.Duration,
) (bool, error) {
	owner, err := l.client.Do(ctx, "SET", key(l.name), token,
		"NX", "PX", ttl.Milliseconds(), "GET").Text()
	if errors.Is(err, redis.Nil) { // the key was free and is now ours
		return true, nil
	}
	return owner == token, err // a key with our token is ours
}

// release reads the key and then deletes it if the value was our token. It
// returns the number of keys deleted (1 or 0).
func (l *Lock) release(ctx context.Context, token string) (int64, error) {
	owner, err := l.client.Get(ctx, key(l.name)).Result()
	if errors.Is(err, redis.Nil) { // the key is gone
		return 0, nil
	}
	if err != nil || owner != token {
		return 0, err
	}
	// Stage 3 fixes this gap: our lease can expire between GET and DEL.
	return l.client.Del(ctx, key(l.name)).Result()
}

// New returns an unlocked Lock for the given name. Invalid arguments are
// reported later, by TryLock.
func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client: client, name: name}
}

// TryLock tries once to acquire the lock for ttl, rounded down to whole
// milliseconds. It returns false if another process holds the lock. It requires
// Redis 7.0.
//
// It returns ErrInvalid if an argument is invalid and ErrHeld if this Lock
// already holds the lock. It also fails if ctx is done or Redis returns an
// error. After a Redis error, the key may exist without a holder for one ttl.
//
// TryLock does not check how long the reply took, so the lease may already have
// expired when it returns true.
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

// Unlock deletes the key if it contains our token and returns ErrNotHeld
// otherwise. If the client sends DEL twice, the second DEL either finds no key
// or deletes the next holder's.
//
// If ctx is done or Redis returns an error, the lock still counts as held, so
// call Unlock again.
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
