package explorer

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/toy"
	"redislocklab/simulations/verdict"
)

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
	testlevel.Normal(t)
	lock := watchingLock(func(context.Context, *toy.Locker) error { return nil })
	requireSameWithoutReductions(t, lock, Bounds{})
	requireSameWithoutReductions(t, lock, Bounds{Actors: 1, Faults: 1})

	e := newExplorer(t, lock, Bounds{Expiries: -1, Faults: 1}, reduced)
	require.Equal(t, verdict.Holds, e.explore(t, nil).Verdict)
	require.True(t, e.cacheTransitions, "a prediction was wrong, and the cache was switched off")
}

// EXEC also fails after a write that changes nothing, and does not fail after a write to another key.
func TestReductionsWithWatchAndWritesThatChangeNothing(t *testing.T) {
	testlevel.Normal(t)
	for _, watched := range []string{"counter", "another"} {
		lock := watchingLock(func(ctx context.Context, l *toy.Locker) error {
			return l.Client.Set(ctx, "counter", "same", 0).Err()
		}, watched)
		requireSameWithoutReductions(t, lock, Bounds{})
	}
}
