//go:build unix

package postgres

import (
	"database/sql"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/shopcheck"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/shop"
	"redislocklab/simulations/shop/postgres/internal/pgtest"
)

// A buyer repeats an order if its commit got no reply, also when that commit has sold the last ticket.
func TestOwnerOfTheLastTicketRepeatsTheOrder(t *testing.T) {
	if buyOf == nil {
		runWithExercises(t, ".answer")
		return
	}
	pg, client := pgtest.Start(t), realredis.Start(t).Client(patient)
	for name, h := range map[string]shopcheck.Handler{"update": shopHandler(t, "update"), "answer 14": answerOf14(t)} {
		data := newStore(t, pg, client, h, shopcheck.Situation{Stock: 1, UniqueKey: true})
		buy := func(buyer string) error {
			return h.New(0)(t.Context(), client, newDatabase(data.pool, eventID), shop.Order{Buyer: buyer})
		}
		require.NoError(t, buy("Ann"), name)
		require.ErrorIs(t, buy("Ann"), shop.ErrHasTicket, name)
		require.ErrorIs(t, buy("Bob"), shop.ErrSoldOut, name)
	}
}

func answerOf14(t *testing.T) shopcheck.Handler {
	e, _ := shopcheck.ExerciseIn("simulations/shop/exercise14")
	h, err := e.Handler(func(int) any { return buyOf[e.Number] })
	require.NoError(t, err)
	return h
}

// The payment's lesson prints these statements. Each repeat begins before the first request has committed.
func TestRepeatedPaymentIsComparedWithItsOrder(t *testing.T) {
	db := pgtest.Start(t).NewSchema(t).Open(t, "checkout")
	pgtest.Exec(t, db, createOrders)
	pgtest.Exec(t, db, addAmount)
	accepts := func(tx *sql.Tx, wallet int, id string, amount int) (same bool) {
		_, err := tx.Exec(addOrderWithAmount, wallet, id, amount)
		assert.NoError(t, err)
		assert.NoError(t, tx.QueryRow(isSameOrder, wallet, id, amount).Scan(&same))
		assert.NoError(t, tx.Commit())
		return same
	}
	require.True(t, accepts(begin(t, db, "SELECT 1"), walletID, "a new order", price))

	for id, repeat := range map[string]struct {
		wallet, amount int
		accepted       bool
	}{
		"the same request": {walletID, price, true},
		"another amount":   {walletID, 5000, false},
		"another wallet":   {walletID + 1, price, false},
	} {
		first, second := begin(t, db, "SELECT 1"), begin(t, db, "SELECT 1")
		_, err := first.Exec(addOrderWithAmount, walletID, id, price)
		require.NoError(t, err)
		accepted := make(chan bool, 1)
		go func() { accepted <- accepts(second, repeat.wallet, id, repeat.amount) }()
		pgtest.Await(t, db, 1, pgtest.Blocked, "checkout")
		require.NoError(t, first.Commit())
		require.Equal(t, repeat.accepted, <-accepted, id)
	}
}

// Without its unique key, a table would store a repeated order again, and the retry would debit twice.
func TestPrintedInsertsRefuseATableWithoutTheirUniqueKey(t *testing.T) {
	const noMatchingConstraint = "42P10"
	pg := pgtest.Start(t)
	for _, key := range []string{"", ", PRIMARY KEY (row_id)", ", UNIQUE (row_id, id)"} {
		db := pg.NewSchema(t).Open(t, "checkout")
		pgtest.Exec(t, db, "CREATE TABLE orders (row_id serial, wallet_id bigint, id text, amount int"+key+")")
		for statement, args := range map[string][]any{addOrder: {walletID, "41"}, addOrderWithAmount: {walletID, "41", price}} {
			_, err := db.Exec(statement, args...)
			var refusal *pgconn.PgError
			require.ErrorAs(t, err, &refusal, statement)
			require.Equal(t, noMatchingConstraint, refusal.Code)
		}
		require.Empty(t, pgtest.Column[string](t, db, "SELECT id FROM orders"))
	}
}

// The second claim begins before the first has committed, and the third afterwards.
func TestOnlyOneClaimChangesARow(t *testing.T) {
	db := pgtest.Start(t).NewSchema(t).Open(t, "refresh")
	pgtest.Exec(t, db, createTokens)
	pgtest.Exec(t, db, "INSERT INTO tokens VALUES ('r0')")
	claim := func(exec func(string, ...any) (sql.Result, error)) (rows int64) {
		result, err := exec(claimToken, "r0")
		if assert.NoError(t, err) {
			rows, _ = result.RowsAffected()
		}
		return rows
	}
	first, second := begin(t, db, "SELECT 1"), make(chan int64)
	require.EqualValues(t, 1, claim(first.Exec))
	go func() { second <- claim(db.Exec) }()
	pgtest.Await(t, db, 1, pgtest.Blocked, "refresh")
	require.NoError(t, first.Commit())
	require.Zero(t, <-second)
	require.Zero(t, claim(db.Exec))
}
