// Package native is stage 3 without a script: one command, DELEX, compares and deletes.
// It needs a server with that command. An older server replies "ERR unknown command";
// TryLock then acquires nothing and returns ErrNoDelex.
//
// Such a server would otherwise reject the command only after the work. So the first TryLock of
// each Lock sends a DELEX that deletes nothing; reuse the Lock to avoid this round trip. The package
// calls Do, because the method DelExArgs of go-redis is experimental.
package native

import (
	"context"
	"crypto/rand"
	"errors"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"
)

// ErrNoDelex is returned when the server cannot release the lock, so TryLock did not acquire it.
//
// Some servers have related commands, which this package does not use. "DELIFEQ key token" releases
// a lock since Valkey 9.0. "SET key token IFEQ token PX 10000" renews a lease since Redis 8.4 and
// Valkey 8.1. The documentation of Dragonfly mentions neither.
var ErrNoDelex = errors.New("lock: the server has no DELEX, which gives the lock back" +
	" (Redis has it since 8.4, Valkey since 9.2, Dragonfly since 1.37)")

// A Lock is a distributed lock stored at the key lock:{name}. Each Lock
// represents a single holder, so a call made while another is in progress
// returns ErrBusy without contacting Redis.
//
// A holder must not assume that it is alone, because another process can
// acquire the lock once the lease expires. Unlock never deletes that process's
// lock, but the two may have worked at the same time.
type Lock struct {
	client redis.UniversalClient
	name   string
	busy   sync.Mutex // locked while a call is in progress
	token  string     // identifies this acquisition; empty when not held
	delex  bool       // the server has this command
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

// release compares the token and deletes the key in one atomic step. It
// returns the number of keys deleted (1 or 0).
func (l *Lock) release(ctx context.Context, token string) (int64, error) {
	return l.client.Do(ctx, "DELEX", key(l.name), "IFEQ", token).Int64()
}

// New returns an unlocked Lock for the given name. Invalid arguments are
// reported later, by TryLock.
func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client: client, name: name}
}

// TryLock tries once to acquire the lock for ttl, rounded down to whole
// milliseconds. It returns false if another process holds the lock. The first
// call on a Lock sends one extra command to find out whether the server
// supports DELEX, and returns ErrNoDelex if it does not.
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
	if !l.delex { // a test: no key has this token yet, so nothing is deleted
		_, err := l.release(ctx, token)
		if redis.HasErrorPrefix(err, "unknown command") {
			err = ErrNoDelex
		}
		if err != nil {
			return false, err
		}
		l.delex = true
	}
	taken, err := l.acquire(ctx, token, ttl) // also true if the client sent SET twice
	if err != nil {
		return false, explain(err)
	}
	if taken {
		l.token = token
	}
	return taken, nil
}

// Unlock deletes the key if it has our token. ErrNotHeld: it does not, or the client sent
// DELEX twice. After an error of ctx or Redis the lock still counts as held: call Unlock again.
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
