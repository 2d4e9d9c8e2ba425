//go:build unix

package postgres

import (
	"database/sql"
	"errors"
	"strconv"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/shopcheck"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/shop"
	"redislocklab/simulations/shop/postgres/internal/pgtest"
)

// The lesson prints this statement, so it must protect a reader who copies it without the Go code around it.
// The amount can be a parameter, or a literal that the reader or a driver writes into the statement.
func TestDebitTakesOnlyAmountsFromZeroToTheBalance(t *testing.T) {
	const checkViolation = "23514"
	db := pgtest.Start(t).NewSchema(t).Open(t, "checkout")
	pgtest.Exec(t, db, createWallets)
	for form, withdraw := range map[string]func(int) (sql.Result, error){
		"parameter": func(amount int) (sql.Result, error) { return db.Exec(debit, walletID, amount) },
		"literal": func(amount int) (sql.Result, error) {
			return db.Exec(strings.ReplaceAll(debit, "$2", strconv.Itoa(amount)), walletID)
		},
	} {
		t.Run(form, func(t *testing.T) {
			pgtest.Exec(t, db, "DELETE FROM wallets")
			pgtest.Exec(t, db, "INSERT INTO wallets VALUES ($1, 100)", walletID)
			for _, amount := range []int{-1000, -1} {
				_, err := withdraw(amount)
				var rejection *pgconn.PgError
				require.ErrorAs(t, err, &rejection, amount)
				require.Equal(t, checkViolation, rejection.Code)
			}
			for _, c := range []struct{ amount, rows, balance int }{{101, 0, 100}, {0, 1, 100}, {30, 1, 70}, {70, 1, 0}} {
				result, err := withdraw(c.amount)
				require.NoError(t, err)
				rows, err := result.RowsAffected()
				require.NoError(t, err)
				require.EqualValues(t, c.rows, rows, c.amount)
				require.Equal(t, []int{c.balance}, pgtest.Column[int](t, db, "SELECT balance FROM wallets"))
			}
		})
	}
}

// Each request is sent twice, because an order that was left behind would let the repeat skip its debit.
func TestPaymentAnswerAbortsAnOrderWithoutADebit(t *testing.T) {
	withCheckout(t, ".answer", func(pg *pgtest.Server, cache *realredis.Server) {
		checkout, desk := buyOf[paymentExercise].(shopcheck.Checkout), newCashDesk(t, pg, cache, 100, paymentFault{})
		for _, amount := range []int{-1000, -1000, 101, 101} {
			payment := shop.Payment{OrderID: "41", Amount: amount}
			err := checkout(t.Context(), nil, wallet{desk.db, walletID}, providerAt(desk.providerURL), payment)
			require.Error(t, err, amount)
			require.Equal(t, amount > 0, errors.Is(err, shop.ErrNoFunds), err)
			desk.require(100, map[string]int{})
			require.Empty(t, pgtest.Column[string](t, desk.db, "SELECT id FROM orders"))
		}
	})
}
