// Package locks defines the interfaces of a lock, and Subject, which describes a lock to be judged. It
// imports no other package of the lab. Start with Locker.
package locks

import (
	"context"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"
	"github.com/redis/go-redis/v9/maintnotifications"
)

// Locker has the methods of every lock. Type assertions find the optional ones: Waiter, LossNotifier, Fencer.
type Locker interface {
	TryLock(ctx context.Context, ttl time.Duration) (bool, error)
	Unlock(ctx context.Context) error
}

// Waiter is a lock with a method that waits until it is acquired, or until ctx ends.
type Waiter interface {
	Lock(ctx context.Context, ttl time.Duration) error
}

// LossNotifier is a lock that reports its loss: Context ends when the lock is released or lost.
type LossNotifier interface {
	Context() context.Context
}

// Fencer is a lock with a number that grows with each acquisition, so that a resource can refuse late
// writes.
type Fencer interface {
	FencingToken() int64
}

// Subject is a lock to be judged.
type Subject struct {
	Name  string                                                 // "stage3_lua"
	Key   func(name string) string                               // nil: "lock:{" + name + "}"
	Keeps string                                                 // suffix of an additional key that remains after Unlock
	New   func(client redis.UniversalClient, name string) Locker // one holder

	// As returns the lock for one process, counted from 0: a separate build of its package, whose variables
	// have their initial values. nil: all processes share the package variables.
	As func(process int) Subject

	// Odd is set by the judge. It tests with fractional seconds, because this lock rounds its TTL.
	Odd bool

	// Lease is set by the judge, if the lock does not use the TTL as it is: it returns the lease for a TTL. The times of a
	// run are then stretched with the lease.
	Lease func(ttl time.Duration) time.Duration

	// Admission is set by the judge, if the key of this lock does not show who holds it.
	Admission *Admission

	// A lock on several independent Redis servers has these fields instead of New.
	Nodes int                                                     // number of servers
	NewOn func(nodes []redis.UniversalClient, name string) Locker // one holder, a client for each

	// Counts declares that the lock only counts the replies of its servers: the order of the replies, and
	// which server sent them, make no difference, and after a call it continues with each server
	// separately. The explorer then tries far fewer interleavings. It does not check the declaration.
	Counts bool
}

// Admission is for a lock that the oracle watches by trying whether a new process could acquire it.
type Admission struct {
	ExtraLease time.Duration // how much later than its TTL a lease may end; negative: it ends earlier
	Known      sync.Map      // what the oracle has tried already
}

// Servers returns the number of Redis servers that the lock needs.
func (s Subject) Servers() int { return max(1, s.Nodes) }

// Holder returns a lock for one holder, with one client for each server.
func (s Subject) Holder(clients []redis.UniversalClient, name string) Locker {
	if s.NewOn != nil {
		return s.NewOn(clients, name)
	}
	return s.New(clients[0], name)
}

// LeaseOf returns the lease that the lock sets for a TTL.
func (s Subject) LeaseOf(ttl time.Duration) time.Duration {
	if s.Lease == nil {
		return ttl
	}
	return s.Lease(ttl)
}

// KeyOf returns the key of the lock with that name.
func (s Subject) KeyOf(name string) string {
	if s.Key == nil {
		return "lock:{" + name + "}"
	}
	return s.Key(name)
}

// Sample returns a lock for type assertions only.
func (s Subject) Sample() Locker {
	lock, _ := s.SampleAndClient()
	return lock
}

// SampleAndClient is Sample that also returns the client that the lock has got, which is closed. New may send
// commands, for example to load a script.
func (s Subject) SampleAndClient() (sample Locker, client redis.UniversalClient) {
	if s.As != nil { // the variables of its package may have the client of an earlier run
		s = s.As(0)
	}
	WithRedis(func(connect func() redis.UniversalClient) {
		client = connect()
		sample = s.Holder(slices.Repeat([]redis.UniversalClient{client}, s.Servers()), "any")
	})
	return sample, client
}

// WithRedis calls f with an empty Redis in this process. It closes all clients afterwards. Keys do not expire.
func WithRedis(f func(connect func() redis.UniversalClient)) {
	server := miniredis.NewMiniRedis()
	defer server.Close()
	var clients []*redis.Client
	defer func() {
		for _, client := range clients {
			_ = client.Close()
		}
	}()
	f(func() redis.UniversalClient {
		client := redis.NewClient(&redis.Options{
			Addr:                     "127.0.0.1:0", // never dialled; an IP needs no look-up, and no server has port 0
			Dialer:                   func(context.Context, string, string) (net.Conn, error) { return server.Dial() },
			MaintNotificationsConfig: &maintnotifications.Config{Mode: maintnotifications.ModeDisabled},
		})
		clients = append(clients, client)
		return client
	})
}
