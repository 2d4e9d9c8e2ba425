package world_test

import (
	"context"
	"fmt"
	"slices"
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

// countingLock keeps statistics with further commands. Its Context is cancelled shortly before the lease expires, which it
// counts from the start of the attempt.
type countingLock struct {
	before, after int           // how many commands an attempt sends before its SET, and after a successful one
	sleep         time.Duration // before each of the latter
	fromCall      bool          // Lock wrongly counts the lease from the start of its wait
	givesUpAfter  time.Duration // if it is not 0, the holder reads its key so long after the call and then reports a loss
}

func (c countingLock) subject() locks.Subject {
	try := func(ctx context.Context, l *toy.Locker, began time.Time) bool {
		for range c.before {
			l.Client.Decr(ctx, "attempts")
		}
		if l.Client.Do(ctx, "set", l.Key, l.Token, "nx", "px", ttl.Milliseconds()).Err() != nil {
			return false
		}
		for range c.after {
			time.Sleep(c.sleep)
			l.Client.Incr(ctx, "acquisitions")
		}
		held, cancel := context.WithDeadline(context.Background(), began.Add(ttl*9/10))
		context.AfterFunc(held, cancel)
		if c.givesUpAfter > 0 {
			time.AfterFunc(c.givesUpAfter, func() {
				l.Client.Get(held, l.Key)
				cancel()
			})
		}
		l.Caller = held
		return true
	}
	return toy.Locker{
		Take: func(ctx context.Context, l *toy.Locker, _ time.Duration) (bool, error) {
			return try(ctx, l, time.Now()), nil
		},
		Wait: func(ctx context.Context, l *toy.Locker, _ time.Duration) error {
			for began := time.Now(); !try(ctx, l, began) && ctx.Err() == nil; {
				time.Sleep(300 * time.Millisecond)
				if !c.fromCall {
					began = time.Now()
				}
			}
			return ctx.Err()
		},
		Tell: func(l *toy.Locker) context.Context { return l.Caller },
	}.Subject()
}

// hasFalseLoss plays a story in which A acquires the lock, and waits until A is told of a loss.
func hasFalseLoss(t *testing.T, lock interface{ subject() locks.Subject }, story func(*world.World)) (isFalse bool) {
	require.Nil(t, embedded.Run(t, lock.subject(), 3, []oracle.Invariant{oracle.Told}, func(w *world.World) {
		w.RunScenario(world.Scenario{Story: func(w *world.World) { story(w); w.Advance(ttl) }}, 1)
		require.True(t, slices.ContainsFunc(w.Trace(), func(e trace.Event) bool { return e.Kind == trace.Told && e.Actor == "A" }))
		isFalse = slices.ContainsFunc(w.Trace(), func(e trace.Event) bool { return e.Conflict.Kind == trace.FalseLoss })
	}))
	return isFalse
}

var acquiringCalls = map[string]func(*world.Actor){
	"TryLock": func(a *world.Actor) { a.TryLock(ttl) },
	"Lock":    func(a *world.Actor) { a.Lock(ttl, 3*ttl) },
}

// pausedCall pauses A's call before a command.
func pausedCall(call func(*world.Actor), command string, pause time.Duration) func(*world.World) {
	return func(w *world.World) {
		w.A.PauseBefore(command)
		call(w.A)
		w.Advance(pause)
		w.A.Resume()
	}
}

func TestAPauseExcusesAnEarlyLossForTheRestOfTheCall(t *testing.T) {
	for name, call := range acquiringCalls {
		for _, lock := range []countingLock{
			{}, {after: 1}, {after: 2}, {after: 7}, {after: 2, sleep: time.Millisecond}, {before: 1}, {before: 3, after: 3},
		} {
			t.Run(fmt.Sprintf("%s/%+v", name, lock), func(t *testing.T) {
				first := "set"
				if lock.before > 0 {
					first = "decr"
				}
				for _, pause := range []time.Duration{ttl * 6 / 10, ttl} {
					require.False(t, hasFalseLoss(t, lock, pausedCall(call, first, pause)))
				}
			})
		}
	}
}

func TestTheExcuseForAnEarlyLossEndsWithTheCall(t *testing.T) {
	for name, call := range acquiringCalls {
		for _, after := range []int{0, 2} {
			t.Run(fmt.Sprint(name, "/", after), func(t *testing.T) {
				lock := countingLock{after: after, givesUpAfter: time.Second}
				require.True(t, hasFalseLoss(t, lock, func(w *world.World) { call(w.A) }))
				require.True(t, hasFalseLoss(t, lock, pausedCall(call, "set", time.Second)))
			})
		}
	}
}

func TestARefusedAttemptExcusesNoEarlyLoss(t *testing.T) {
	lock := acquiringCalls["Lock"]
	for name, begin := range map[string]func(*world.World){
		"on time": func(w *world.World) { lock(w.A); w.Advance(ttl * 6 / 10) },
		"paused":  pausedCall(lock, "set", ttl*6/10),
	} {
		story := func(w *world.World) {
			w.B.TryLock(ttl)
			begin(w)
			w.Advance(100 * time.Millisecond)
			w.B.Unlock()
			w.Advance(time.Second)
		}
		for _, extra := range []int{0, 1, 3} {
			t.Run(fmt.Sprint(name, "/", extra), func(t *testing.T) {
				require.True(t, hasFalseLoss(t, countingLock{before: extra, after: extra, fromCall: true}, story))
				require.False(t, hasFalseLoss(t, countingLock{before: extra, after: extra}, story))
			})
		}
	}
}
