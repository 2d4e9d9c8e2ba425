package shopcheck

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/shop"
)

// calling returns a handler that makes calls such as "db.add" and "tx.set" while its transaction is open.
func calling(calls string) Handler {
	buy := func(ctx context.Context, _ *redis.Client, db shop.GuardedDB, order shop.Order) error {
		return db.Transaction(ctx, func(tx shop.GuardedTx) error {
			receivers := map[string]shop.GuardedTx{"db": db, "tx": tx}
			stock, version, _ := db.StockWithVersion(ctx)
			for call := range strings.FieldsSeq(calls) {
				receiver, method, _ := strings.Cut(call, ".")
				ok, err := true, error(nil)
				switch on := receivers[receiver]; method {
				case "add":
					err = on.AddTicket(ctx, order.Buyer)
				case "set":
					err = on.SetStock(ctx, stock-1)
				case "decrement":
					ok, err = on.DecrementStock(ctx)
				case "setIfVersion":
					ok, err = on.SetStockIfVersion(ctx, stock-1, version)
				case "registerToken":
					_, ok, err = on.StockWithToken(ctx, 1)
				case "setWithToken":
					ok, err = on.SetStockWithToken(ctx, stock-1, 1)
				}
				if !ok || err != nil {
					return errors.Join(shop.ErrSoldOut, err)
				}
			}
			return nil
		})
	}
	return Handler{New: func(int) Buy { return buy }}
}

// timelineOf returns the failing run in one line, or "" if the handler passes.
func timelineOf(t *testing.T, h Handler, situation string) string {
	e, _ := ExerciseIn("simulations/shop/exercise14")
	s, err := e.FindSituation(situation)
	require.NoError(t, err)
	result, err := e.Check(t, h, s, "")
	require.NoError(t, err)
	if result.Failure == "" {
		return ""
	}
	return strings.Join(strings.Fields(Timeline(result)), " ")
}

func TestAWriteOutsideTheOpenTransactionIsNamed(t *testing.T) {
	for _, c := range []struct{ calls, situation, want string }{
		{"tx.add db.decrement", "crash", `B ran "decrement stock if positive" outside`},
		{"tx.add db.decrement", "commit", `ran "decrement stock if positive" outside`},
		{"db.decrement tx.add", "second-visit", `B ran "decrement stock if positive" outside`},
		{"db.add tx.decrement", "last-ticket", `B ran "add a ticket for Bob" outside`},
		{"db.set db.add", "crash", `B ran "set the stock to 0" outside`},
		{"db.setIfVersion tx.add", "crash", `if version 1" outside`},
		{"db.registerToken db.setWithToken tx.add", "crash", `B ran "set the stock to 0 with token 1" outside`},
		{"tx.registerToken db.setWithToken tx.add", "one-buyer", "use tx, not db"},
	} {
		t.Run(c.calls+"/"+c.situation, func(t *testing.T) {
			require.Contains(t, timelineOf(t, calling(c.calls), c.situation), c.want)
			corrected := calling(strings.ReplaceAll(c.calls, "db.", "tx."))
			require.Empty(t, timelineOf(t, corrected, c.situation))
		})
	}
}

func TestOtherMistakesAreNotBlamedOnAStrayWrite(t *testing.T) {
	writesAfterRollback := func(ctx context.Context, _ *redis.Client, db shop.GuardedDB, order shop.Order) error {
		_ = db.Transaction(ctx, func(shop.GuardedTx) error { return shop.ErrBusy })
		return db.AddTicket(ctx, order.Buyer)
	}
	for name, handler := range map[string]Handler{
		"no lock":                               calling("tx.set tx.add"),
		"no lock, and the transaction commits":  calling("db.set tx.add"),
		"no lock, and the transaction is empty": calling("db.set db.add"),
		"only a fencing token survives":         calling("db.registerToken tx.decrement tx.decrement"),
		"the transaction has ended":             {New: func(int) Buy { return writesAfterRollback }},
	} {
		timeline := timelineOf(t, handler, "last-ticket")
		require.NotEmpty(t, timeline, name)
		require.NotContains(t, timeline, "use tx", name)
	}
}
