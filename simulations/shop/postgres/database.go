// Package postgres checks the ticket shop on real PostgreSQL and Redis servers. It is a module of its own, so that the
// lab does not depend on pgx. statements.go has the SQL that the pages show, and database.go runs it for the shop's
// handlers and for a wallet. replay_test.go repeats a run of the model. The folder server has a complete HTTP
// handler to copy.
//
// "make check-postgres-tests" runs the tests. They start and remove their own servers on 127.0.0.1. They need Unix,
// PostgreSQL and Redis (apt-get install postgresql redis-server), and are skipped without them.
//
// # Replays
//
// The lessons use a model of the database. A replay runs the same handlers on the real servers, and holds each statement
// and Redis command until the model's trace reaches it. Every reply, the result of each handler, and the damage must be
// the same, apart from random owner tokens, the time left on a lease, and the wording of a broken connection's error.
//
//   - A process is a goroutine with its own connections. A crash terminates them, and the process sends nothing more.
//   - If the model waits for a row, PostgreSQL must report that the statement is blocked.
//   - Slow work holds the write for that long in real time, and a watchdog may renew meanwhile. A long pause holds all
//     steps, including renewals, until the lease expires in Redis.
//   - For a commit without a reply, the driver's connection breaks, and the message is dropped, or delivered at once or later.
//   - For a resent script, the reply is discarded, and the script is sent again.
//   - For a failover, a real replica is cut off before the lost write. Then the primary is killed, and the replica promoted.
//
// A held step is past the client's last check of its context, like a request that is delayed in the network, so it is
// executed even if the context ends meanwhile. Outside of a replay, database/sql rolls a transaction back if it notices
// the end of the context before the commit.
//
// Replays do not cover faults of PostgreSQL itself, deadlocks, isolation levels other than READ COMMITTED, or what a
// transaction may do after a statement that was cancelled or rejected during a wait.
package postgres

import (
	"context"
	"database/sql"
	"errors"

	"redislocklab/simulations/shop"
)

// database is the shop.GuardedDB for the tickets of one event.
type database struct {
	queries
	pool *sql.DB
}

func newDatabase(pool *sql.DB, event int64) shop.GuardedDB {
	return database{queries{pool, event}, pool}
}

func (d database) Transaction(ctx context.Context, work func(shop.GuardedTx) error) error {
	return inTransaction(ctx, d.pool, func(tx *sql.Tx) error { return work(queries{tx, d.event}) })
}

// inTransaction calls work. It then commits, or rolls back if work has returned an error.
func inTransaction(ctx context.Context, pool *sql.DB, work func(*sql.Tx) error) error {
	tx, err := pool.BeginTx(ctx, &sql.TxOptions{Isolation: sql.LevelReadCommitted})
	if err != nil {
		return err
	}
	defer tx.Rollback()
	if err := work(tx); err != nil {
		return err
	}
	return tx.Commit()
}

// executor is a *sql.DB or a *sql.Tx.
type executor interface {
	ExecContext(ctx context.Context, query string, args ...any) (sql.Result, error)
	QueryRowContext(ctx context.Context, query string, args ...any) *sql.Row
}

// queries implements shop.GuardedTx with one statement for each method.
type queries struct {
	db    executor
	event int64
}

func (q queries) Stock(ctx context.Context) (stock int, err error) {
	err = q.db.QueryRowContext(ctx, readStock, q.event).Scan(&stock)
	return stock, err
}

func (q queries) SetStock(ctx context.Context, stock int) error {
	_, err := q.db.ExecContext(ctx, writeStock, q.event, stock)
	return err
}

func (q queries) HasTicket(ctx context.Context, buyer string) (has bool, err error) {
	err = q.db.QueryRowContext(ctx, hasTicket, q.event, buyer).Scan(&has)
	return has, err
}

func (q queries) AddTicket(ctx context.Context, buyer string) error {
	ok, err := q.change(ctx, addTicket, q.event, buyer)
	if err == nil && !ok {
		return shop.ErrHasTicket
	}
	return err
}

func (q queries) DecrementStock(ctx context.Context) (bool, error) {
	return q.change(ctx, decrementStock, q.event)
}

func (q queries) StockWithVersion(ctx context.Context) (stock int, version int64, err error) {
	err = q.db.QueryRowContext(ctx, readWithVersion, q.event).Scan(&stock, &version)
	return stock, version, err
}

func (q queries) SetStockIfVersion(ctx context.Context, stock int, version int64) (bool, error) {
	return q.change(ctx, writeIfVersion, q.event, version, stock)
}

func (q queries) StockWithToken(ctx context.Context, token int64) (stock int, ok bool, err error) {
	err = q.db.QueryRowContext(ctx, readWithToken, q.event, token).Scan(&stock)
	if errors.Is(err, sql.ErrNoRows) {
		return 0, false, nil
	}
	return stock, err == nil, err
}

func (q queries) SetStockWithToken(ctx context.Context, stock int, token int64) (bool, error) {
	return q.change(ctx, writeWithToken, q.event, token, stock)
}

// change executes a statement, and reports whether it has changed a row.
func (q queries) change(ctx context.Context, statement string, args ...any) (bool, error) {
	result, err := q.db.ExecContext(ctx, statement, args...)
	if err != nil {
		return false, err
	}
	rows, err := result.RowsAffected()
	return rows > 0, err
}

// wallet is the shop.Wallet of one customer.
type wallet struct {
	pool *sql.DB
	id   int64
}

func (w wallet) Transaction(ctx context.Context, work func(shop.WalletTx) error) error {
	return inTransaction(ctx, w.pool, func(tx *sql.Tx) error { return work(walletTx{queries{db: tx}, w.id}) })
}

// walletTx implements shop.WalletTx with one statement for each method.
type walletTx struct {
	queries queries
	wallet  int64
}

func (tx walletTx) AddOrder(ctx context.Context, id string) (bool, error) {
	return tx.queries.change(ctx, addOrder, tx.wallet, id)
}

func (tx walletTx) RemoveOrder(ctx context.Context, id string) (bool, error) {
	return tx.queries.change(ctx, removeOrder, tx.wallet, id)
}

func (tx walletTx) Debit(ctx context.Context, amount int) error {
	ok, err := tx.queries.change(ctx, debit, tx.wallet, amount)
	if err == nil && !ok {
		return shop.ErrNoFunds
	}
	return err
}

func (tx walletTx) Credit(ctx context.Context, amount int) error {
	_, err := tx.queries.change(ctx, credit, tx.wallet, amount)
	return err
}
