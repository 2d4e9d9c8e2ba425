package shopcheck

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/shop"
)

// As in PostgreSQL, the result of AddOrder depends on how the transaction that has changed the order ends.
func TestAddOrderWaitsForAnOpenTransaction(t *testing.T) {
	rollBack := errors.New("roll back")
	for name, c := range map[string]struct {
		stored bool // before the other transaction, which reverses that
		end    error
		added  bool
	}{
		"added":                   {false, nil, false},
		"added and rolled back":   {false, rollBack, true},
		"removed":                 {true, nil, true},
		"removed and rolled back": {true, rollBack, false},
	} {
		synctest.Test(t, func(t *testing.T) {
			ctx, begin := t.Context(), time.Now()
			w := &wallet{orders: map[string]bool{"41": c.stored}, locks: map[string]*walletTx{}}
			go w.Transaction(ctx, func(tx shop.WalletTx) error {
				change := tx.AddOrder
				if c.stored {
					change = tx.RemoveOrder
				}
				_, err := change(ctx, "41")
				time.Sleep(time.Second)
				return errors.Join(err, c.end)
			})
			synctest.Wait()
			require.NoError(t, w.Transaction(ctx, func(tx shop.WalletTx) error {
				added, err := tx.AddOrder(ctx, "41")
				require.Equal(t, c.added, added, name)
				return err
			}))
			require.Equal(t, time.Second, time.Since(begin), name)
		})
	}
}
