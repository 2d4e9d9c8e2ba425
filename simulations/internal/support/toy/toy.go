// Package toy has small locks for tests. Locker is a correct lock in which a test replaces one function by
// a faulty one. Random combines good and bad parts, for tests that need many different locks.
package toy

import (
	"context"
	"crypto/rand"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/locks"
)

// Locker is a lock whose functions can be replaced. Without Take and Give, it acquires and releases the lock
// correctly. Without Wait it has no method Lock, and without Tell it has no method Context.
type Locker struct {
	Take func(ctx context.Context, l *Locker, ttl time.Duration) (bool, error) // TryLock
	Give func(ctx context.Context, l *Locker) error                            // Unlock
	Wait func(ctx context.Context, l *Locker, ttl time.Duration) error         // Lock
	Tell func(l *Locker) context.Context                                       // Context, after the lock was acquired

	Client redis.UniversalClient
	Key    string
	Token  string          // of this holder; if it is empty, the next Attempt generates one
	Again  bool            // the last Attempt returned an error
	Caller context.Context // passed to the last call of Lock
}

// Subject returns a subject whose locks are copies of l.
func (l Locker) Subject() locks.Subject {
	return Only(locks.Subject{Name: "toy", New: func(client redis.UniversalClient, name string) locks.Locker {
		l := l
		l.Client, l.Key, l.Token = client, "lock:{"+name+"}", rand.Text()
		return &l
	}}, Offers{Waits: l.Wait != nil, Tells: l.Tell != nil})
}

func (l *Locker) Lock(ctx context.Context, ttl time.Duration) error {
	l.Caller = ctx
	return l.Wait(ctx, l, ttl)
}

func (l *Locker) Context() context.Context { return l.Tell(l) }

func (l *Locker) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	if l.Take != nil {
		return l.Take(ctx, l, ttl)
	}
	n, err := l.Attempt(ctx, ttl)
	return n > 0, err
}

func (l *Locker) Unlock(ctx context.Context) error {
	if l.Give != nil {
		return l.Give(ctx, l)
	}
	return unlock.Run(context.WithoutCancel(ctx), l.Client, []string{l.Key}, l.Token).Err()
}

var (
	lock = redis.NewScript(`local owner = redis.call('GET', KEYS[1])
		if owner and owner ~= ARGV[1] then return 0 end
		redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2])
		return owner and 2 or 1`)
	unlock = redis.NewScript(`return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('DEL', KEYS[1]) or 0`)
)

// Attempt tries to acquire the lock. It returns 1 if it did, 2 if the key already had this token, and 0 if another
// process holds the lock.
func (l *Locker) Attempt(ctx context.Context, ttl time.Duration) (int, error) {
	if l.Token == "" {
		l.Token = rand.Text()
	}
	n, err := lock.Run(ctx, l.Client, []string{l.Key}, l.Token, ttl.Milliseconds()).Int()
	l.Again = err != nil
	return n, err
}

// Offers selects the methods of a lock besides TryLock and Unlock: Lock, Context and FencingToken.
type Offers struct{ Waits, Tells, Fences bool }

// Only returns the subject with only these additional methods, if it has them. The lock behaves as before.
func Only(s locks.Subject, offers Offers) locks.Subject {
	if s.New != nil {
		lock := s.New
		s.New = func(client redis.UniversalClient, name string) locks.Locker {
			return offers.restrict(lock(client, name))
		}
	}
	if s.NewOn != nil {
		lock := s.NewOn
		s.NewOn = func(nodes []redis.UniversalClient, name string) locks.Locker {
			return offers.restrict(lock(nodes, name))
		}
	}
	return s
}

// restrict returns l with the selected methods that it has.
func (o Offers) restrict(l locks.Locker) locks.Locker {
	waiter, waits := l.(locks.Waiter)
	teller, tells := l.(locks.LossNotifier)
	fencer, fences := l.(locks.Fencer)
	switch (Offers{o.Waits && waits, o.Tells && tells, o.Fences && fences}) {
	case Offers{true, true, true}:
		return struct {
			locks.Locker
			locks.Waiter
			locks.LossNotifier
			locks.Fencer
		}{l, waiter, teller, fencer}
	case Offers{true, true, false}:
		return struct {
			locks.Locker
			locks.Waiter
			locks.LossNotifier
		}{l, waiter, teller}
	case Offers{true, false, true}:
		return struct {
			locks.Locker
			locks.Waiter
			locks.Fencer
		}{l, waiter, fencer}
	case Offers{false, true, true}:
		return struct {
			locks.Locker
			locks.LossNotifier
			locks.Fencer
		}{l, teller, fencer}
	case Offers{true, false, false}:
		return struct {
			locks.Locker
			locks.Waiter
		}{l, waiter}
	case Offers{false, true, false}:
		return struct {
			locks.Locker
			locks.LossNotifier
		}{l, teller}
	case Offers{false, false, true}:
		return struct {
			locks.Locker
			locks.Fencer
		}{l, fencer}
	}
	return struct{ locks.Locker }{l}
}
