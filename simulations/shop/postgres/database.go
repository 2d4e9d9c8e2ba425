// Package postgres checks the ticket shop on real PostgreSQL and Redis servers. It is a module of its own, so that the
// lab does not depend on pgx. statements.go has the SQL that the pages show, and database.go runs it for the shop's
// handlers, and payment.go for a wallet. replay_test.go repeats a run of the model. The folder server has a complete HTTP
// handler to copy.
//
// This package is the lab's own machinery; simulations/README.md names the packages to import.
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
