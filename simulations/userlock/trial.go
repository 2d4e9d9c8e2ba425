package userlock

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/clienthook"
	"redislocklab/simulations/embedded"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/world"
)

// nameOfSample is the name of the lock in a trial.
const nameOfSample = "order"

// The ways in which a lock does not work at all.
const (
	cannotAcquire  = "no process can acquire the lock, although it is free"
	doesNotRelease = "Unlock does not release the lock"
)

// trial is one use of the lock on an empty server, without any fault.
type trial struct {
	method string        // "TryLock" or "Lock"
	ttl    time.Duration // that the call asks for
	work   time.Duration // how long the holder waits for a renewal
	brief  bool          // the context of TryLock ends when the call returns

	held, free leases // before and after Unlock
	renewal    string // why the lock seems to have a watchdog; "": it sent nothing while it was held
	problem    string // why the lock does not work at all; "": it works
}

// runTrial returns the trial with its results. A lock in Go runs in the simulation, and a program in real time.
func (s *session) runTrial(t trial) trial {
	if s.Program != "" {
		s.withRedis(func(connect func() redis.UniversalClient) {
			t.run(s.realTime, connect, s.program.AwaitCommandBetweenCalls)
		})
		return t
	}
	results := make(chan trial, 1) // the bubble is abandoned if the lock panics or hangs, which the races report
	_ = embedded.TryInBubble(s.t, func(_ *testing.T, connect func() redis.UniversalClient) {
		var watched commandLog
		own := t
		defer func() { results <- own }()
		own.run(s.subject, watched.observing(connect), watched.await)
	})
	select {
	case t = <-results:
	default:
	}
	return t
}

// run lets one process acquire and release the lock, and then another one.
func (t *trial) run(subject locks.Subject, connect func() redis.UniversalClient, awaitCommand func(time.Duration) string) {
	ctx, observer := context.Background(), connect()
	first, acquired := t.acquire(subject, 0, connect(), cannotAcquire)
	if t.held = leasesOf(ctx, observer); !acquired {
		return
	}
	if t.work > 0 {
		t.renewal = awaitCommand(t.work)
	}
	_ = first.Unlock(ctx)
	t.free = leasesOf(ctx, observer)
	if second, acquired := t.acquire(subject, 1, connect(), doesNotRelease); acquired {
		_ = second.Unlock(ctx)
	}
}

// acquire creates the lock of a process and acquires it. If that fails, it records the problem.
func (t *trial) acquire(subject locks.Subject, process int, client redis.UniversalClient, problem string) (lock locks.Locker, acquired bool) {
	if subject.As != nil {
		subject = subject.As(process)
	}
	lock = subject.New(client, nameOfSample)
	var err error
	if t.method == "Lock" {
		ctx, cancel := context.WithTimeout(context.Background(), world.TTL)
		defer cancel()
		err = lock.(locks.Waiter).Lock(ctx, t.ttl)
		acquired = err == nil
	} else {
		ctx := context.Background()
		if t.brief {
			var cancel context.CancelFunc
			ctx, cancel = context.WithCancel(ctx)
			defer cancel()
		}
		acquired, err = lock.TryLock(ctx, t.ttl)
	}
	if !acquired {
		if t.problem = problem; err != nil {
			t.problem += ": " + err.Error()
		}
	}
	return lock, acquired
}

// commandLog has the name of the last command that some simulated clients have sent.
type commandLog struct{ last atomic.Pointer[string] }

func (l *commandLog) observing(connect func() redis.UniversalClient) func() redis.UniversalClient {
	return func() redis.UniversalClient {
		client := connect()
		client.AddHook(clienthook.Hook(func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
			l.last.Store(new(strings.ToUpper(cmds[0].Name())))
			return send(ctx, cmds)
		}))
		return client
	}
}

// await lets the time pass, and says which command was sent meanwhile; "": none.
func (l *commandLog) await(d time.Duration) string {
	time.Sleep(d / 100) // for what still belongs to the acquisition
	l.last.Store(nil)
	if time.Sleep(d); l.last.Load() == nil {
		return ""
	}
	return "the lock sends " + *l.last.Load()
}
