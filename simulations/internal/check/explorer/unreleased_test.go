package explorer_test

import (
	"context"
	"testing"
	"time"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/toy"
)

// A lock that can't wait may leave a key after a lost reply or a failed TryLock, but for no other reason, whichever
// promises are selected.
func TestLockThatCannotWaitMustRelease(t *testing.T) {
	forgetsToken := func(ctx context.Context, l *toy.Locker) error {
		correct := toy.Locker{Client: l.Client, Key: l.Key, Token: l.Token}
		if l.Token = ""; correct.Token == "" {
			return nil
		}
		return correct.Unlock(ctx)
	}
	readsFirst := func(ctx context.Context, l *toy.Locker) error {
		if l.Client.Get(ctx, l.Key).Val() != l.Token { // also after an error
			return nil
		}
		return l.Client.Del(ctx, l.Key).Err()
	}
	twoCommands := func(ctx context.Context, l *toy.Locker, ttl time.Duration) (bool, error) {
		if result, err := l.Attempt(ctx, ttl); result != 1 {
			return false, err
		}
		err := l.Client.PExpire(ctx, l.Key, ttl).Err()
		return err == nil, err
	}
	for name, test := range map[string]struct {
		lock   toy.Locker
		faults string
		broken bool
	}{
		"correct":                     {faults: "qrl"},
		"can't repeat a lost request": {lock: toy.Locker{Give: forgetsToken}, faults: "q", broken: true},
		"can't repeat a late request": {lock: toy.Locker{Give: forgetsToken}, faults: "l", broken: true},
		"ignores a lost reply":        {lock: toy.Locker{Give: readsFirst}, faults: "r"},
		"acquires in two commands":    {lock: toy.Locker{Take: twoCommands}, faults: "q"},
	} {
		t.Run(name, func(t *testing.T) {
			for _, selected := range [][]oracle.Invariant{nil, {oracle.NoOrphan}} {
				bounds := explorer.Bounds{Actors: 1, Expiries: -1, Faults: 1, OnlyFaults: test.faults, Check: selected}
				report := explorer.Explore(t, test.lock.Subject(), bounds)
				if test.broken {
					report.Require(t, verdict.Broken, oracle.NoOrphan)
				} else {
					report.Require(t, verdict.Holds, "")
				}
			}
		})
	}
}
