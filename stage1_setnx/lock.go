// Package setnx implements stage 1, in which a single SET acquires the lock and
// sets its lease (article 1, part 1).
package setnx

import (
	"context"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"
)

// A Lock is a distributed lock stored at the key lock:{name}. Each Lock
// represents a single holder, so a call made while another is in progress
// returns ErrBusy without contacting Redis.
//
// A holder must not assume that it is alone, because another process can
// acquire the lock once the lease expires. Unlock does not check the owner, so
// it then deletes that process's lock.
type Lock struct {
	client redis.UniversalClient
	name   string
	busy   sync.Mutex // locked while a call is in progress
	held   bool
}

// acquire creates the key and sets its lease, unless the key exists. Given
// a TTL, SetNX sends a single SET with NX and either EX or PX.
func (l *Lock) acquire(
	ctx context.Context, ttl time.Duration,
) (bool, error) {
	return l.client.SetNX(ctx, key(l.name), "held", ttl).Result()
}

// release deletes the key and returns the number of keys deleted (1 or 0).
func (l *Lock) release(ctx context.Context) (int64, error) {
	// Stage 2 fixes this: if our lease has expired, the key may belong to
	// another process.
	return l.client.Del(ctx, key(l.name)).Result()
}

// New returns an unlocked Lock for the given name. Invalid arguments are
// reported later, by TryLock.
func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client: client, name: name}
}

// TryLock tries once to acquire the lock for ttl, rounded down to whole
// milliseconds. It returns false if the key exists, even if that is only
// because the client sent the command twice.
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

// Unlock deletes the key without checking its owner. It returns ErrNotHeld if
// there is no key. If the client sends DEL twice, the second DEL either finds
// no key or deletes the next holder's.
//
// If ctx is done or Redis returns an error, the lock still counts as held, so
// call Unlock again.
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
