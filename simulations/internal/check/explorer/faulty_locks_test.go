package explorer

import (
	"context"
	"crypto/rand"
	"errors"
	"testing"
	"time"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/support/toy"
	"redislocklab/simulations/locks"
)

// lockOnce is a Lock with a single attempt. Only a lock with that method promises the second half of no-orphan.
func lockOnce(ctx context.Context, l locks.Locker, ttl time.Duration) error {
	acquired, err := l.TryLock(ctx, ttl)
	if !acquired && err == nil {
		return errors.New("busy")
	}
	return err
}

func TestExploreFaultyLocks(t *testing.T) {
	for name, test := range map[string]struct {
		lock   toy.Locker
		bounds Bounds
		breaks oracle.Invariant
		want   want
	}{
		"lost reply, and a new token for each attempt": {
			toy.Locker{Wait: func(ctx context.Context, l *toy.Locker, ttl time.Duration) error {
				for {
					l.Token = rand.Text()
					if taken, err := l.Client.SetNX(context.WithoutCancel(ctx), l.Key, l.Token, ttl).Result(); taken && err == nil {
						return nil
					}
					select {
					case <-time.After(450 * time.Millisecond):
					case <-ctx.Done():
						return ctx.Err()
					}
				}
			}}, Bounds{Actors: 1, Expiries: -1, Faults: 1}, oracle.NoOrphan, want{conflict: trace.OwnKey, of: "A"},
		},
		"second attempt forgets that it has the lock": {
			toy.Locker{Take: func(ctx context.Context, l *toy.Locker, ttl time.Duration) (bool, error) {
				again := l.Again
				n, err := l.Attempt(ctx, ttl)
				if again && n == 1 {
					l.Token = ""
				}
				return n > 0, err
			}, Wait: func(ctx context.Context, l *toy.Locker, ttl time.Duration) error {
				return lockOnce(ctx, l, ttl)
			}}, Bounds{Actors: 1, Expiries: -1, Faults: 1, Check: []oracle.Invariant{oracle.NoOrphan}}, oracle.NoOrphan, want{conflict: trace.NotReleased, of: "A"},
		},
		"polling without a pause": {
			toy.Locker{Wait: func(ctx context.Context, l *toy.Locker, ttl time.Duration) error {
				for ctx.Err() == nil {
					if taken, err := l.TryLock(context.WithoutCancel(ctx), ttl); taken || err != nil {
						return err
					}
				}
				return ctx.Err()
			}}, Bounds{}, oracle.BoundedWait, want{conflict: trace.WaitTooLong, of: "B", names: " 16s,.* 15s"},
		},
		"Unlock does not return": {
			toy.Locker{Give: func(ctx context.Context, _ *toy.Locker) error { <-ctx.Done(); return ctx.Err() }},
			Bounds{Actors: 1}, oracle.Sound, want{cause: cause.UnlockHangs},
		},
	} {
		t.Run(name, func(t *testing.T) {
			report := Explore(t, test.lock.Subject(), test.bounds)
			report.Require(t, verdict.Broken, test.breaks)
			test.want.require(t, report)
		})
	}
}

// The history in a state must include replies of any type, and what a process does after the end of its
// program.
func TestReductionsWithUnusualHistories(t *testing.T) {
	testlevel.Long(t)
	sleepsLonger := toy.Locker{Wait: func(ctx context.Context, l *toy.Locker, ttl time.Duration) error {
		ctx = context.WithoutCancel(ctx)
		if taken, err := l.TryLock(ctx, ttl); taken || err != nil {
			return err
		}
		first := l.Client.MGet(ctx, l.Key).Val()[0]
		second := l.Client.MGet(ctx, l.Key).Val()[0]
		pause := 400 * time.Millisecond
		if first != nil && second != nil && first != second {
			pause = 3 * time.Second
		}
		for {
			time.Sleep(pause)
			if taken, err := l.TryLock(ctx, ttl); taken || err != nil {
				return err
			}
		}
	}}
	deletesLater := toy.Locker{Take: func(ctx context.Context, l *toy.Locker, ttl time.Duration) (bool, error) {
		n, err := l.Attempt(ctx, ttl)
		if n == 2 {
			time.AfterFunc(time.Second, func() { l.Client.Del(context.Background(), l.Key) })
		}
		return n > 0, err
	}}
	requireSameWithoutReductions(t, sleepsLonger.Subject(), Bounds{Actors: 3, Expiries: -1, Check: []oracle.Invariant{oracle.BoundedWait}})
	requireSameWithoutReductions(t, deletesLater.Subject(), Bounds{Faults: 1, Check: []oracle.Invariant{noPromise}})
}
