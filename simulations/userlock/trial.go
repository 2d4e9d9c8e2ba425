package userlock

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/bubble"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/world"
)

// nameOfSample is the name of the lock in a trial.
const nameOfSample = "order"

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

// run lets one process acquire and release the lock, and then another one.
func (t *trial) run(subject locks.Subject, connect func() redis.UniversalClient, awaitCommand func(time.Duration) string) {
	ctx, observer := context.Background(), connect()
	noteCall("", t.method)
	first, acquired := t.acquire(subject, 0, connect(), i18n.Text("no process can acquire the lock, although it is free"))
	t.held = leasesOf(ctx, observer)
	if !acquired {
		return
	}
	noteReturn()
	if t.work > 0 {
		t.renewal = awaitCommand(t.work)
	}
	noteCall(t.method+"(), ", "Unlock")
	_ = first.Unlock(ctx)
	noteReturn()
	t.free = leasesOf(ctx, observer)
	if second, acquired := t.acquire(subject, 1, connect(), i18n.Text("Unlock does not release the lock")); acquired {
		_ = second.Unlock(ctx)
	}
}

// noteCall describes the calls of the first process, because the lock may exit in the next one.
func noteCall(earlier, next string) {
	calls := i18n.Sprintf("Calls of %s: %s.", "A", earlier+i18n.Sprintf("%s() has not returned", next)) + "\n"
	bubble.DescribeCalls(func() string { return calls })
}

func noteReturn() { bubble.DescribeCalls(func() string { return "" }) }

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
		t.problem = problem
		if err != nil {
			t.problem = i18n.Sprintf("%s: %s", problem, err)
		}
	}
	return lock, acquired
}
