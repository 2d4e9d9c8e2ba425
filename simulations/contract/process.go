package contract

import (
	"context"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/frames"
	"redislocklab/simulations/locks"
)

// process is a client with one lock. Its commands and the results of its calls go into the transcript.
type process struct {
	locks.Locker
	client     redis.UniversalClient
	wire       *Wire
	letter     string
	transcript *transcript
	acquired   atomic.Bool // at least once
}

// process starts another process that uses the lock.
func (rt *ruleTest) process() *process { return rt.processFor(rt.name) }

// processFor starts a process that uses the lock with another name.
func (rt *ruleTest) processFor(name string) *process { return rt.processWith(rt.connect(), name) }

// processWith starts a process that has this client.
func (rt *ruleTest) processWith(client redis.UniversalClient, name string) *process {
	subject := rt.subject
	if subject.As != nil && rt.processes > 0 {
		subject = subject.As(rt.processes)
	}
	p := &process{client: client, letter: string(rune('A' + rt.processes)), transcript: rt.transcript}
	rt.processes++
	p.Locker = subject.New(p.client, name)
	rt.transcript.recordCommands(p.letter, p.client) // before the wire, so that it sees the faults
	p.wire = NewWire(rt.t, p.client)
	return p
}

// lockOf returns a lock of process A with any client and name. It has no wire.
func (rt *ruleTest) lockOf(client redis.UniversalClient, name string) *process {
	return &process{Locker: rt.subject.New(client, name), client: client, letter: "A", transcript: rt.transcript}
}

// TryLock calls TryLock.
func (p *process) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	p.transcript.recordCall(p.letter, "TryLock")
	taken, err := p.Locker.TryLock(ctx, ttl)
	p.acquired.CompareAndSwap(false, taken)
	p.transcript.recordResult(p.letter, "TryLock", err, strconv.FormatBool(taken))
	return taken, err
}

// Unlock calls Unlock.
func (p *process) Unlock(ctx context.Context) (err error) {
	p.transcript.recordCall(p.letter, "Unlock")
	if p.acquired.Load() {
		err = p.Locker.Unlock(ctx)
	} else {
		err = frames.UnlockUnacquired(ctx, p.Locker)
	}
	p.transcript.recordResult(p.letter, "Unlock", err)
	return err
}

// Lock calls Lock. Only the rules of waitingContract use it.
func (p *process) Lock(ctx context.Context, ttl time.Duration) error {
	p.transcript.recordCall(p.letter, "Lock")
	err := p.Locker.(locks.Waiter).Lock(ctx, ttl)
	p.acquired.CompareAndSwap(false, err == nil)
	p.transcript.recordResult(p.letter, "Lock", err)
	return err
}

// Context calls Context. Only the rules of contextContract use it.
func (p *process) Context() context.Context { return p.Locker.(locks.LossNotifier).Context() }
