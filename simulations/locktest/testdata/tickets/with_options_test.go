package shop_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"example.com/shop"
	"redislocklab/simulations/locktest"
)

// guardedDatabase checks the stock in the same step as the sale.
type guardedDatabase struct{ *fakeDatabase }

func (db guardedDatabase) Sell(ctx context.Context, buyer string) error {
	return locktest.Call(ctx, "sell to "+buyer, func() error {
		if db.stock == 0 {
			return errors.New("sold out")
		}
		db.stock--
		db.sold++
		return nil
	}, nil)
}

// These are the sets of options that test-your-code.md recommends.
func TestRecommended(t *testing.T) {
	slow := locktest.MaxPause(time.Second)
	faults := locktest.Faults(1, locktest.Crash, locktest.LostRequest, locktest.LostReply, locktest.Resend, locktest.FailedCall)
	for name, options := range map[string][]locktest.Option{"use": {slow}, "lease": nil, "faults": {slow, faults}} {
		t.Run(name+"-plain", func(t *testing.T) { locktest.Explore(t, atMostOne, options...) })
		t.Run(name+"-guarded", func(t *testing.T) {
			locktest.Explore(t, func(run *locktest.Run) {
				db := guardedDatabase{newFakeDatabase(1)}
				for range 2 {
					run.Process(func(ctx context.Context, client *redis.Client) { shop.Buy(ctx, client, db, "a") })
				}
				run.Wait()
				require.LessOrEqual(run, db.Sold(), 1)
			}, options...)
		})
	}
}
