// Package quorum is a lock on several independent Redis servers: Redlock, as redis.io
// specifies it ("Distributed Locks with Redis"). It has no method that waits for the lock.
//
// The lease counts from just before the first command. One hundredth of it and 2 ms are
// subtracted, because clocks do not run at exactly the same speed.
//
// The package differs from the specification in two ways. After a failed attempt, the caller has
// to wait for a random time before it tries again. And the number of renewals is not limited:
// they continue until the holder unlocks or crashes.
package quorum

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"
)

// ErrLost is the cause with which Context ends when the lease could not be renewed.
var ErrLost = errors.New("lock: lost, the lease could not be kept")

// Lock is the lock at lock:{name} on a majority of the nodes. One *Lock is one holder: a call
// that starts while another call on it is running returns ErrBusy and sends nothing.
//
// A holder must NOT assume that it is alone if it is paused between checking Context and writing,
// if its clock stops while the computer sleeps, if a node restarts without its keys
// within one TTL, or if a node's clock jumps. Only the data store can reject a late write.
// Redlock needs clocks that run at the same speed, and nodes that stay down for one TTL after a crash.
// It has no fencing token (Kleppmann, "How to do distributed locking", 2016).
//
// A renewal waits for the previous command of its node, so a dead connection can let the key expire
// there. Give the clients a ReadTimeout of at most a quarter of the TTL. While a majority of the nodes
// hangs, a failed renewal is not retried early, so the lease can be lost even if they return
// before it expires.
type Lock struct {
	nodes []*node
	name  string
	busy  sync.Mutex // locked while a call runs
	lease *lease     // nil when not held
	renew atomic.Pointer[renewal]
}

// lease is one acquisition.
type lease struct {
	token     string
	ttl       time.Duration             // in whole milliseconds, as sent
	sent      atomic.Pointer[time.Time] // just before the first of the last commands that granted it
	contacted []atomic.Bool             // for each node: a command was sent to it, or may have been

	endRequests context.CancelFunc // keeps a request from being sent after the release
}

// New returns a Lock that is not held. It needs one client for each node, usually three or
// five, and the servers must not replicate each other. TryLock reports invalid arguments.
func New(clients []redis.UniversalClient, name string) *Lock {
	l := &Lock{name: name}
	for i, client := range clients {
		l.nodes = append(l.nodes, &node{i, client, make(chan struct{}, 1)})
	}
	return l
}

// TryLock acquires the lock on a majority of the nodes and renews it every
// third of ttl. It returns as soon as a majority has granted the lock; the
// other nodes may do so later. Each node has a tenth of ttl to reply, but at
// most a second. TryLock returns false if other processes hold too many nodes
// or are trying at the same time. In that case, retry after a random delay.
//
// It returns ErrInvalid if an argument is invalid, ErrHeld if this Lock already
// holds the lock, and ErrLost if the lease expired before the nodes replied. It
// also fails if ctx is done, and it can return the nodes' errors, such as
// ErrNoAnswer.
//
// If TryLock does not acquire the lock, it deletes its key on every node. If
// one of those commands is lost or overtaken on the network, that key remains
// for one ttl.
func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	if !l.busy.TryLock() {
		return false, ErrBusy
	}
	defer l.busy.Unlock()
	if l.lease != nil {
		return false, ErrHeld
	}
	if err := checkInput(ctx, l.nodes, l.name, ttl); err != nil {
		return false, err
	}
	lease := &lease{
		token: rand.Text(), ttl: ttl.Truncate(time.Millisecond),
		contacted: make([]atomic.Bool, len(l.nodes)),
	}
	sent := time.Now()
	votes := l.request(ctx, lease)
	if l.granted(votes) && lease.grant(sent) {
		l.lease = lease
		l.renew.Store(l.startRenewal(ctx, lease))
		return true, nil
	}
	lease.endRequests()
	l.runOnAll(ctx, lease, unlock)
	switch {
	case ctx.Err() != nil:
		return false, fmt.Errorf("lock: gave up: %w", ctx.Err())
	case l.granted(votes):
		return false, ErrLost
	case l.denied(votes):
		return false, nil
	}
	return false, votes.err
}

// Context returns the context in which to do the work. If the lock is lost, the
// context is cancelled with cause ErrLost before the lease can expire on a
// majority, or at the next renewal if a majority lost the key. Unlock cancels
// it with cause ErrNotHeld. If the lock is not held, Context returns a
// cancelled context.
//
// Err and Done read the clock, but a child context or Done channel that
// was obtained before the lease expired may have to wait for a late timer.
func (l *Lock) Context() context.Context {
	if renew := l.renew.Load(); renew != nil {
		return renew.ctx
	}
	return notHeldContext
}

// Unlock stops the renewal, waits for it, and deletes the key on every node
// where it contains our token. It returns once a majority has replied; the
// other nodes may delete the key later. It returns ErrNotHeld if a majority did
// not have our token. If the lease expired during the work or Context was
// already cancelled with ErrLost, the result includes ErrLost.
//
// Unlock works even if ctx is done. It can take two client timeouts, one for a
// renewal that hangs and one for its own commands.
//
// If too many nodes do not reply, it returns their errors and the lock still
// counts as held, so call Unlock again. ErrNotHeld can then mean that the first
// call deleted the keys. It can mean the same if only a bare majority had the
// key and the client sent a release twice.
func (l *Lock) Unlock(ctx context.Context) error {
	if !l.busy.TryLock() {
		return ErrBusy
	}
	defer l.busy.Unlock()
	if l.lease == nil {
		return ErrNotHeld
	}
	l.lease.endRequests()
	lost := l.renew.Load().stop()
	votes := l.release(context.WithoutCancel(ctx), l.lease)
	if !l.granted(votes) && !l.denied(votes) {
		return errors.Join(votes.err, lost)
	}
	l.lease = nil
	if l.denied(votes) {
		return errors.Join(ErrNotHeld, lost)
	}
	return lost
}
