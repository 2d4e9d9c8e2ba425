//go:build unix

package postgres

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/shopcheck"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/shop"
	"redislocklab/simulations/shop/postgres/internal/pgtest"
)

// A handler counts as correct here if the model finds no damage with simultaneous requests.
func TestFiftyBuyersForTenTickets(t *testing.T) {
	pg := pgtest.Start(t)
	simultaneous, err := shopcheck.FindSituation("simultaneous")
	require.NoError(t, err)
	for _, h := range append(shopcheck.Handlers(), handler("version", sellWithVersion)) {
		result, err := shopcheck.Explore(t, h, simultaneous)
		require.NoError(t, err)
		if result.Failure == "" {
			t.Run(h.Name, func(t *testing.T) { sellToFifty(t, pg, h) })
		}
	}
}

// sellToFifty lets 50 buyers order at once, and again while the shop is busy. Exactly 10 must get a ticket.
func sellToFifty(t *testing.T, pg *pgtest.Server, h shopcheck.Handler) {
	buyers := make([]string, 50)
	for i := range buyers {
		buyers[i] = fmt.Sprint("buyer ", i)
	}
	s := shopcheck.Situation{Stock: 10, Requests: shopcheck.Requests(buyers...), MinSales: 10}
	server := realredis.Start(t)
	data := newStore(t, pg, server.Client(patient), h, s)
	ctx, cancel := context.WithTimeout(t.Context(), 5*limit)
	defer cancel()

	results := make([]error, len(buyers))
	connected := make(chan struct{})
	var orders sync.WaitGroup
	for i, request := range s.Requests {
		buy, client, pool := h.New(i), server.Client(patient), data.schema.Open(t, "buyer")
		defer client.Close()
		require.NoError(t, pool.Ping())
		orders.Go(func() {
			<-connected
			results[i] = buyPatiently(ctx, buy, client, newDatabase(pool, eventID), request.Order)
		})
	}
	close(connected)
	orders.Wait()

	for _, err := range results {
		if err != nil {
			require.ErrorIs(t, err, shop.ErrSoldOut)
		}
	}
	require.Empty(t, s.Damage(data.outcome(results)))
}

// buyPatiently repeats an order while the shop is busy.
func buyPatiently(ctx context.Context, buy shopcheck.Buy, client *redis.Client, db shop.GuardedDB, order shop.Order) error {
	for ; ; time.Sleep(20 * time.Millisecond) {
		if err := buy(ctx, client, db, order); !errors.Is(err, shop.ErrBusy) {
			return err
		}
	}
}

// Stage 0 and choosing-a-lock.md show a row lock. The second reader waits for the first transaction, and then sees its write.
func TestRowLockMakesTheSecondReaderWait(t *testing.T) {
	ctx := t.Context()
	pool := pgtest.Start(t).NewSchema(t).Open(t, "test")
	pgtest.Exec(t, pool, createEvents)
	pgtest.Exec(t, pool, "INSERT INTO events (id, stock) VALUES ($1, 1)", eventID)

	first, err := pool.BeginTx(ctx, &sql.TxOptions{Isolation: sql.LevelReadCommitted})
	require.NoError(t, err)
	defer first.Rollback()
	var seenByFirst, seenBySecond int
	require.NoError(t, first.QueryRowContext(ctx, readAndLock, eventID).Scan(&seenByFirst))

	second := make(chan error, 1)
	go func() { second <- pool.QueryRowContext(ctx, readAndLock, eventID).Scan(&seenBySecond) }()
	for len(pgtest.Column[int](t, pool, "SELECT pid FROM pg_locks WHERE NOT granted")) == 0 {
		require.Empty(t, second, "the second reader has not waited")
		time.Sleep(10 * time.Millisecond)
	}

	_, err = first.ExecContext(ctx, writeStock, eventID, seenByFirst-1)
	require.NoError(t, err)
	require.NoError(t, first.Commit())
	require.NoError(t, <-second)
	require.Zero(t, seenBySecond)
}

// The handler of stage 0 becomes correct if only its read changes.
func TestRowLockWithFiftyBuyers(t *testing.T) {
	sellToFifty(t, pgtest.Start(t), handler("row-lock", func(ctx context.Context, _ *redis.Client, db shop.GuardedDB, order shop.Order) error {
		return shop.Sell(ctx, rowLockingDB{db}, order)
	}))
}

// rowLockingDB reads the stock with readAndLock in its transactions.
type rowLockingDB struct{ shop.GuardedDB }

func (d rowLockingDB) Transaction(ctx context.Context, work func(shop.Tx) error) error {
	return d.GuardedDB.Transaction(ctx, func(tx shop.GuardedTx) error { return work(rowLockingTx{tx.(queries)}) })
}

type rowLockingTx struct{ queries }

func (tx rowLockingTx) Stock(ctx context.Context) (stock int, err error) {
	err = tx.db.QueryRowContext(ctx, readAndLock, tx.event).Scan(&stock)
	return stock, err
}
