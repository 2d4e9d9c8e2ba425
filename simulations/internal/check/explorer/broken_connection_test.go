package explorer_test

import (
	"context"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/toy"
)

// After a lost reply, UNWATCH is lost with the connection. Unlike a lost request, that does not excuse the key that remains.
func TestCommandOnABrokenConnectionExcusesNothing(t *testing.T) {
	hidesErrors := toy.Locker{Give: func(ctx context.Context, l *toy.Locker) error {
		_ = l.Client.Watch(ctx, func(tx *redis.Tx) (err error) {
			if tx.Get(ctx, l.Key).Val() == l.Token {
				_, err = tx.TxPipelined(ctx, func(p redis.Pipeliner) error { return p.Del(ctx, l.Key).Err() })
			}
			return err
		}, l.Key)
		return nil
	}}
	hidesErrors.Wait = func(ctx context.Context, l *toy.Locker, ttl time.Duration) error { // only a waiter promises this
		_, err := l.Attempt(ctx, ttl)
		return err
	}
	bounds := explorer.Bounds{Actors: 2, Faults: 1, Check: []oracle.Invariant{oracle.NoOrphan}}
	explorer.Replay(t, hidesErrors.Subject(), bounds, "AAAArA").Require(t, verdict.Broken, oracle.NoOrphan)
}
