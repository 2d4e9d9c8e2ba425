package simulations_test

import (
	"context"
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/shopcheck"
	"redislocklab/simulations/shop"
	renewal "redislocklab/stage5_renewal"
)

// Handlers of the ticket shop, for questions.md.

// showShop lets buyers call a handler for the last ticket, prints a run, and returns its damage.
func showShop(t *testing.T, buy shopcheck.Buy, buyers ...string) string {
	i18n.Use(os.Getenv("LAB_LANG"))
	t.Cleanup(func() { i18n.Use("") })
	handler := shopcheck.Handler{New: func(int) shopcheck.Buy { return buy }}
	situation := shopcheck.Situation{Stock: 1, Requests: shopcheck.Requests(buyers...), MinSales: 1, Bounds: shopcheck.Within(0, 0)}
	result, err := shopcheck.Explore(t, handler, situation)
	require.NoError(t, err)
	fmt.Fprint(t.Output(), shopcheck.Timeline(result))
	return result.Failure
}

func TestTheLastTicket(t *testing.T) {
	unlockFirst := func(ctx context.Context, client *redis.Client, db shop.DB, order shop.Order) error {
		return db.Transaction(ctx, func(tx shop.Tx) error {
			return shop.SellWithWatchdog(ctx, client, joined{tx}, order)
		})
	}
	conditionalUpdate, err := shopcheck.FindHandler("update")
	require.NoError(t, err)
	t.Run("unlock, then commit", func(t *testing.T) {
		require.Contains(t, showShop(t, shopcheck.OnPlain(unlockFirst), "Ann", "Bob"), i18n.Sprintf("%d tickets sold, but there was only 1", 2))
	})
	t.Run("commit, then unlock", func(t *testing.T) {
		require.Empty(t, showShop(t, shopcheck.OnPlain(shop.SellWithWatchdog), "Ann", "Bob"))
	})
	t.Run("no lock, but a conditional update", func(t *testing.T) {
		require.Empty(t, showShop(t, conditionalUpdate.New(0), "Ann", "Bob"))
	})
}

// joined runs an inner transaction as part of an outer one, like Spring's @Transactional.
type joined struct{ shop.Tx }

func (j joined) Transaction(_ context.Context, work func(shop.Tx) error) error { return work(j.Tx) }

func TestLockTwice(t *testing.T) {
	var sameLock, secondLock error
	lockTwice := func(ctx context.Context, client *redis.Client, db shop.DB, order shop.Order) error {
		ctx, cancel := context.WithTimeout(ctx, 12*time.Second)
		defer cancel()
		lock := renewal.New(client, "stock")
		if err := lock.Lock(ctx, 10*time.Second); err != nil {
			return err
		}
		defer lock.Unlock(ctx)
		sameLock = lock.Lock(ctx, 10*time.Second)
		secondLock = shop.SellWithWatchdog(ctx, client, db, order)
		return secondLock
	}
	require.Contains(t, showShop(t, shopcheck.OnPlain(lockTwice), "Ann"), i18n.Sprintf("%d of %d requests succeeded, but at least %d must", 0, 1, 1))
	fmt.Fprintf(t.Output(), "\nthe same *Lock: %v\na second *Lock: %v\n", sameLock, secondLock)
	require.ErrorIs(t, sameLock, renewal.ErrHeld)
	require.ErrorIs(t, secondLock, context.DeadlineExceeded)
}
