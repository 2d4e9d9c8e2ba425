// Package setnx is stage 1: one SET acquires the lock and sets its lease (article 1, part 1).
package setnx

import (
	"context"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"
)

// Lock is the lock at lock:{name}. One *Lock is one holder: a call that starts while
// another call on it is running returns ErrBusy and sends nothing.
// A holder must NOT assume that it is alone: when its lease ends, others can acquire the
// lock. Its Unlock then deletes their lock, because it does not check the owner.
type Lock struct {
	client redis.UniversalClient
	name   string
	busy   sync.Mutex // locked while a call runs
	held   bool
}

// acquire creates the key together with its lease, unless the key exists.
// With a TTL, SetNX sends one command: SET with NX, and EX or PX.
func (l *Lock) acquire(
	ctx context.Context, ttl time.Duration,
) (bool, error) {
	return l.client.SetNX(ctx, key(l.name), "held", ttl).Result()
}

// release deletes the key, and returns how many keys it deleted: 1 or 0.
func (l *Lock) release(ctx context.Context) (int64, error) {
	// Stage 2 fixes this: if our lease has ended, the key can belong to
	// another process.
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
// It does not check how long the reply took: the lease may have ended when it returns true.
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
		return false, explain(err)
	}
	if taken {
		l.held = true
	}
	return taken, nil
}

// Unlock deletes the key without checking its owner, or returns ErrNotHeld if there is none.
// If the client sends DEL twice, the second one finds no key, or deletes the next holder's.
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
