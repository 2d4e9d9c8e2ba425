//go:build unix

package postgres

import (
	"database/sql"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/shop/postgres/internal/pgtest"
)

// choosing-a-lock.md recommends a row lock. The second reader waits for the first transaction, and then sees its write.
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
