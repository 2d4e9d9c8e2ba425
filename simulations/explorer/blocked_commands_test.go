package explorer

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/toy"
)

// A command that Redis blocks ends some time after it was sent, not after the process wanted to send it. So
// a state must include when it was sent.
func TestReductionsWithBlockedCommands(t *testing.T) {
	testlevel.Normal(t)
	lock := toy.Locker{Wait: func(ctx context.Context, l *toy.Locker, ttl time.Duration) error {
		for ctx.Err() == nil {
			if n, err := l.Ask(context.WithoutCancel(ctx), ttl); n > 0 || err != nil {
				return err
			}
			if err := l.Client.BLPop(ctx, 12*time.Second, l.Key+":freed").Err(); err != nil && !errors.Is(err, redis.Nil) {
				return err
			}
		}
		return ctx.Err()
	}}
	requireSameWithoutReductions(t, lock.Subject(), Bounds{Check: []judge.Invariant{judge.OwnerOnly}})
}
