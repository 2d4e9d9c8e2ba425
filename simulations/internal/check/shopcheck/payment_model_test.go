package shopcheck

import (
	"context"
	"errors"
	"math"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/shop"
)

func TestTimelineShowsARollbackThatTheHandlerHasNotAskedFor(t *testing.T) {
	e, _ := ExerciseIn("simulations/shop/exercise15")
	var paysFirst Checkout = func(ctx context.Context, _ *redis.Client, w shop.Wallet, p shop.Provider, payment shop.Payment) error {
		return w.Transaction(ctx, func(tx shop.WalletTx) error {
			added, err := tx.AddOrder(ctx, payment.OrderID)
			if !added {
				return err
			}
			return errors.Join(tx.Debit(ctx, payment.Amount), p.Pay(ctx, payment, ""))
		})
	}
	for name, cause := range map[string]trace.Kind{"crash": trace.Crashed, "failed-call": trace.Lost} {
		s, err := e.FindSituation(name)
		require.NoError(t, err)
		result, err := e.Check(t, Handler{Start: func(int) any { return paysFirst }}, s, "")
		require.NoError(t, err)
		i := slices.IndexFunc(result.Trace, func(e trace.Event) bool { return e.Kind == cause })
		require.Equal(t, i18n.Text("is rolled back by the database"), result.Trace[i+1].Call, Timeline(result))
	}
}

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

// The module postgres has the same cases for a real database.
func TestDebitTakesOnlyAmountsFromZeroToTheBalance(t *testing.T) {
	for amount, want := range map[int]error{
		math.MinInt: errNegativeAmount, -1000: errNegativeAmount, -1: errNegativeAmount,
		0: nil, 100: nil, 101: shop.ErrNoFunds,
	} {
		w := &wallet{balance: 100, orders: map[string]bool{}, locks: map[string]*walletTx{}}
		err := w.Transaction(t.Context(), func(tx shop.WalletTx) error { return tx.Debit(t.Context(), amount) })
		require.ErrorIs(t, err, want, amount)
		require.Equal(t, amount > 100, errors.Is(err, shop.ErrNoFunds), amount)
		if err == nil {
			require.Equal(t, 100-amount, w.balance)
		} else {
			require.Equal(t, 100, w.balance, amount)
		}
	}
}
