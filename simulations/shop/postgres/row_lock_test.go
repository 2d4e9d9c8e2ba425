//go:build unix

package postgres

import (
	"context"
	"database/sql"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/shop"
	"redislocklab/simulations/shop/postgres/internal/pgtest"
)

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
