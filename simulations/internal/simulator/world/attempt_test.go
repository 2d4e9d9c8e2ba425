package world_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/toy"
	"redislocklab/simulations/locks"
)

// deadlineLock sets its key to expire at an absolute time, after several round trips. The lease counts from the start of
// the attempt, or from the call of Lock if fromCall is set. Lock pauses for poll between its attempts.
func deadlineLock(lease, poll time.Duration, fromCall bool) locks.Subject {
	try := func(ctx context.Context, l *toy.Locker, began time.Time) bool {
		for range 3 {
			if l.Client.Exists(ctx, l.Key).Val() > 0 {
				return false
			}
		}
		return l.Client.Do(ctx, "set", l.Key, l.Token, "nx", "pxat", began.Add(lease).UnixMilli()).Err() == nil
	}
	return toy.Locker{
		Take: func(ctx context.Context, l *toy.Locker, _ time.Duration) (bool, error) {
			return try(ctx, l, time.Now()), nil
		},
		Wait: func(ctx context.Context, l *toy.Locker, _ time.Duration) error {
			for began := time.Now(); !try(ctx, l, began) && ctx.Err() == nil; {
				time.Sleep(poll)
				if !fromCall {
					began = time.Now()
				}
			}
			return ctx.Err()
		},
	}.Subject()
}

// hasShortLease plays a story in which A acquires the lock, and lets its lease expire.
func hasShortLease(t *testing.T, subject locks.Subject, story func(*world.World)) (short bool) {
	require.Nil(t, embedded.Run(t, subject, 3, []oracle.Invariant{oracle.OwnerOnly}, func(w *world.World) {
		w.RunScenario(world.Scenario{Story: func(w *world.World) { story(w); w.Advance(2 * ttl) }}, 1)
		entered := false
		for _, e := range w.Trace() {
			entered = entered || e.Kind == trace.Entered && e.Actor == "A"
			short = short || e.Conflict.Kind == trace.ShortLease && e.Conflict.Process == "A"
		}
		require.True(t, entered)
	}))
	return short
}

// obstacles delay an attempt of A.
var obstacles = map[string]func(*world.Actor){
	"none":            func(*world.Actor) {},
	"slow connection": func(a *world.Actor) { a.SlowDown(400 * time.Millisecond) },
	"pause":           func(a *world.Actor) { a.PauseBefore("set") },
}

// acquire lets A call TryLock or Lock after it has been idle. If rivalHolds is not 0, A has to wait that long for B.
func acquire(obstacle func(*world.Actor), waits bool, rivalHolds time.Duration) func(*world.World) {
	return func(w *world.World) {
		w.Advance(ttl)
		obstacle(w.A)
		if rivalHolds > 0 {
			w.B.TryLock(ttl)
		}
		if waits {
			w.A.Lock(ttl, 2*ttl)
		} else {
			w.A.TryLock(ttl)
		}
		if rivalHolds > 0 {
			w.Advance(rivalHolds)
			w.B.Unlock()
		}
		w.Advance(3 * time.Second)
		w.A.Resume()
	}
}

func TestLeaseMayCountFromTheStartOfTheAttempt(t *testing.T) {
	for name, obstacle := range obstacles {
		for call, story := range map[string]func(*world.World){
			"TryLock":           acquire(obstacle, false, 0),
			"Lock":              acquire(obstacle, true, 0),
			"Lock after a wait": acquire(obstacle, true, 4*time.Second),
		} {
			t.Run(name+"/"+call, func(t *testing.T) {
				const poll = 300 * time.Millisecond
				require.False(t, hasShortLease(t, deadlineLock(ttl, poll, false), story))
				require.True(t, hasShortLease(t, deadlineLock(ttl-1100*time.Millisecond, poll, false), story))
			})
		}
	}
}

func TestWaitingMustNotShortenTheLease(t *testing.T) {
	for name, obstacle := range obstacles {
		for _, poll := range []time.Duration{300 * time.Millisecond, 3500 * time.Millisecond} {
			t.Run(fmt.Sprint(name, "/", poll), func(t *testing.T) {
				require.True(t, hasShortLease(t, deadlineLock(ttl, poll, true), acquire(obstacle, true, 3*time.Second)))
			})
		}
	}
}

// Another process may hold the lock when an attempt begins, and release it before that attempt's SET.
func TestAttemptMayBeginWhileTheLockIsHeld(t *testing.T) {
	try := func(ctx context.Context, l *toy.Locker, ttl time.Duration) (bool, error) {
		end := time.Now().Add(ttl)
		l.Client.Exists(ctx, "another key")
		err := l.Client.Do(ctx, "set", l.Key, l.Token, "nx", "pxat", end.UnixMilli()).Err()
		return err == nil && time.Until(end) > time.Millisecond, nil
	}
	subject := toy.Locker{Take: try, Wait: func(ctx context.Context, l *toy.Locker, ttl time.Duration) error {
		for ; ctx.Err() == nil; time.Sleep(4 * time.Second) {
			if taken, _ := try(ctx, l, ttl); taken {
				return nil
			}
		}
		return ctx.Err()
	}}.Subject()
	slow := func(a *world.Actor) { a.SlowDown(600 * time.Millisecond) }
	require.False(t, hasShortLease(t, subject, acquire(slow, true, 700*time.Millisecond)))
}
