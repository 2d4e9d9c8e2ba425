package explorer

import (
	"context"
	"errors"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/articles"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/support/toy"
	"redislocklab/simulations/locks"
)

// State merging and the transition cache must hide no violation, whatever the lock is like. If a state
// lacks something, two different states merge, and what follows the second one is never executed.
// TestExplorerCatchesMutants checks the same for the mutants.
func TestReductionsHideNoViolation(t *testing.T) {
	subjects := slices.Concat(simulations.Stages(), articles.Subjects())
	subjects = append(subjects, toy.Parts{Wait: "half a lease", Renew: "a timer after another", Tell: "never"}.Subject())
	for _, variant := range lockVariants {
		subject := variant.lock.Subject()
		subject.Name = variant.name
		subjects = append(subjects, subject)
	}
	for n := range 20 {
		subjects = append(subjects, toy.Random(n))
	}
	if !testlevel.IsLong() {
		subjects = testedStages()
	}
	maxSchedules := testlevel.Choose(50, 300)
	for _, subject := range subjects {
		t.Run(subject.Name, func(t *testing.T) {
			if !sameWithoutReductions(t, subject, Bounds{}, maxSchedules) { // and there are more with other bounds
				sameWithoutReductions(t, subject, Bounds{Expiries: -1}, maxSchedules)
				sameWithoutReductions(t, subject, Bounds{Actors: 1, Expiries: 2, Faults: 1}, maxSchedules)
				return
			}
			sameWithoutReductions(t, subject, Bounds{Actors: 3, Expiries: -1}, maxSchedules)
			if !sameWithoutReductions(t, subject, Bounds{Expiries: -1, Faults: 1}, maxSchedules) {
				sameWithoutReductions(t, subject, Bounds{Actors: 1, Expiries: 2, Faults: 1}, maxSchedules)
			}
		})
	}
}

// sameWithoutReductions requires that an exploration with reductions finds the same violations, and as many schedules, as
// one that executes every schedule. So it need not be repeated with smaller bounds. It returns false if there are more
// than maxSchedules, or if the lock cannot be explored.
func sameWithoutReductions(t *testing.T, subject locks.Subject, bounds Bounds, maxSchedules int) (compared bool) {
	t.Helper()
	bounds.Check = []oracle.Invariant{noPromise}
	explore := func(reduce bool) *explorer {
		e := newExplorer(t, subject, bounds, options{mergeStates: reduce, cacheTransitions: reduce, findAll: true})
		e.explore(t, func(soFar verdict.Report) bool { return soFar.Schedules <= maxSchedules })
		return e
	}
	reduced := explore(true)
	if reduced.lock.Said != nil || reduced.graph.CountSchedules() > maxSchedules {
		return false
	}
	all := explore(false)
	require.Equal(t, all.graph.CountSchedules(), reduced.graph.CountSchedules(), "%s, %s", subject.Name, bounds)
	require.ElementsMatch(t, slices.Collect(maps.Keys(all.violations)), slices.Collect(maps.Keys(reduced.violations)), "%s, %s", subject.Name, bounds)
	return true
}

// A command that Redis blocks ends some time after it was sent, not after the process wanted to send it. So
// a state must include when it was sent.
func TestReductionsWithBlockedCommands(t *testing.T) {
	testlevel.Long(t)
	lock := toy.Locker{Wait: func(ctx context.Context, l *toy.Locker, ttl time.Duration) error {
		for ctx.Err() == nil {
			if n, err := l.Attempt(context.WithoutCancel(ctx), ttl); n > 0 || err != nil {
				return err
			}
			if err := l.Client.BLPop(ctx, 12*time.Second, l.Key+":freed").Err(); err != nil && !errors.Is(err, redis.Nil) {
				return err
			}
		}
		return ctx.Err()
	}}
	requireSameWithoutReductions(t, lock.Subject(), Bounds{Check: []oracle.Invariant{oracle.OwnerOnly}})
}

// watchingLock acquires the lock in a transaction that also watches other keys. before is called first.
func watchingLock(before func(ctx context.Context, l *toy.Locker) error, others ...string) locks.Subject {
	return toy.Locker{Take: func(ctx context.Context, l *toy.Locker, ttl time.Duration) (acquired bool, err error) {
		if err := before(ctx, l); err != nil {
			return false, err
		}
		err = l.Client.Watch(ctx, func(tx *redis.Tx) error {
			if err := tx.Get(ctx, l.Key).Err(); !errors.Is(err, redis.Nil) {
				return err
			}
			_, err := tx.TxPipelined(ctx, func(p redis.Pipeliner) error { return p.Set(ctx, l.Key, l.Token, ttl).Err() })
			acquired = err == nil
			return err
		}, append(others, l.Key)...)
		if errors.Is(err, redis.TxFailedErr) {
			err = nil
		}
		return acquired, err
	}}.Subject()
}

// EXEC fails if a watched key was written since WATCH, even if its value is the old one again. So a state must
// include that, and another process can change it by a step that is local otherwise.
func TestReductionsWithWatch(t *testing.T) {
	testlevel.Long(t)
	lock := watchingLock(func(context.Context, *toy.Locker) error { return nil })
	requireSameWithoutReductions(t, lock, Bounds{})
	requireSameWithoutReductions(t, lock, Bounds{Actors: 1, Faults: 1})

	e := newExplorer(t, lock, Bounds{Expiries: -1, Faults: 1}, reduced)
	require.Equal(t, verdict.Holds, e.explore(t, nil).Verdict)
	require.True(t, e.cacheTransitions, "a prediction was wrong, and the cache was switched off")
}

// EXEC also fails after a write that changes nothing, and does not fail after a write to another key.
func TestReductionsWithWatchAndWritesThatChangeNothing(t *testing.T) {
	testlevel.Long(t)
	for _, watched := range []string{"counter", "another"} {
		lock := watchingLock(func(ctx context.Context, l *toy.Locker) error {
			return l.Client.Set(ctx, "counter", "same", 0).Err()
		}, watched)
		requireSameWithoutReductions(t, lock, Bounds{})
	}
}

// If the key shows the owner, the oracle comes to the same verdict without looking at the key.
func TestAdmissionAgreesWithKey(t *testing.T) {
	for _, stage := range testedStages() {
		byKey := Explore(t, stage, Bounds{})
		stage.Admission = new(locks.Admission)
		byAdmission := Explore(t, stage, Bounds{})
		require.Equal(t, byKey.Violation, byAdmission.Violation, stage.Name)
		require.Equal(t, byKey.Schedule, byAdmission.Schedule, stage.Name)
		require.Equal(t, byKey.Schedules, byAdmission.Schedules, stage.Name)
	}
}

// The oracle's own attempts to acquire the lock start a watchdog, too. It ends when Redis says that the lock was released.
func TestAttemptsOfTheOracleLeaveNothingBehind(t *testing.T) {
	testlevel.Long(t)
	subject := lock{Take: func(ctx context.Context, l *lock, ttl time.Duration) (bool, error) {
		n, err := l.Attempt(ctx, ttl)
		if n > 0 {
			go func() {
				for renewed, err := 1, error(nil); renewed > 0 || err != nil; {
					time.Sleep(ttl / 3)
					renewed, err = renew(l, ttl)
				}
			}()
		}
		return n > 0, err
	}}.Subject()
	subject.Admission = new(locks.Admission)
	Explore(t, subject, Bounds{}).Require(t, verdict.Holds, "")
}
