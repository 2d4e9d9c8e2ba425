//go:build unix

package postgres

import (
	"context"
	"database/sql"
	"strconv"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/shopcheck"
	"redislocklab/simulations/shop"
	"redislocklab/simulations/shop/postgres/internal/pgtest"
)

const eventID = 1

// store has the data of one run, in PostgreSQL and in Redis.
type store struct {
	t            *testing.T
	schema       pgtest.Schema
	pool         *sql.DB
	client       *redis.Client
	stockInRedis bool
}

// newStore creates the tables and the stock of a situation. It closes the client with t.
func newStore(t *testing.T, pg *pgtest.Server, client *redis.Client, h shopcheck.Handler, s shopcheck.Situation) store {
	t.Cleanup(func() { _ = client.Close() })
	schema := pg.NewSchema(t)
	pool := schema.Open(t, "test")
	for _, statement := range []string{createEvents, createTickets, addFence, addVersion} {
		pgtest.Exec(t, pool, statement)
	}
	if s.UniqueKey {
		pgtest.Exec(t, pool, addUniqueKey)
	}
	pgtest.Exec(t, pool, "INSERT INTO events (id, stock) VALUES ($1, $2)", eventID, s.Stock)
	if h.StockInRedis {
		require.NoError(t, client.Set(t.Context(), shop.StockKey, s.Stock, 0).Err())
	}
	return store{t, schema, pool, client, h.StockInRedis}
}

func (s store) stock() int { return pgtest.Column[int](s.t, s.pool, readStock, eventID)[0] }

func (s store) tickets() []string {
	return pgtest.Column[string](s.t, s.pool, "SELECT buyer FROM tickets")
}

// outcome returns the committed data, for handlers that have returned these results.
func (s store) outcome(results []error) shopcheck.Outcome {
	o := shopcheck.Outcome{Stock: s.stock(), Tickets: s.tickets()}
	if s.stockInRedis {
		var err error
		o.Stock, err = s.client.Get(s.t.Context(), shop.StockKey).Int()
		require.NoError(s.t, err)
	}
	for _, err := range results {
		o.Confirmed = append(o.Confirmed, err == nil)
	}
	return o
}

func handler(name string, buy shopcheck.Buy) shopcheck.Handler {
	return shopcheck.Handler{Name: name, New: func(int) shopcheck.Buy { return buy }}
}

func shopHandler(t *testing.T, name string) shopcheck.Handler {
	h, err := shopcheck.FindHandler(name)
	require.NoError(t, err)
	return h
}

func sellWithVersion(ctx context.Context, _ *redis.Client, db shop.GuardedDB, order shop.Order) error {
	stock, version, err := db.StockWithVersion(ctx)
	if err != nil {
		return err
	}
	if stock == 0 {
		return shop.ErrSoldOut
	}
	return sellIf(ctx, db, order, func(tx shop.GuardedTx) (bool, error) {
		return tx.SetStockIfVersion(ctx, stock-1, version)
	})
}

// sellWithOrderAsToken has a fencing token but no lock, so that the old and the new holder overlap in every way.
func sellWithOrderAsToken(ctx context.Context, _ *redis.Client, db shop.GuardedDB, order shop.Order) error {
	token, err := strconv.ParseInt(order.ID, 10, 64)
	if err != nil {
		return err
	}
	stock, ok, err := db.StockWithToken(ctx, token)
	if err != nil {
		return err
	}
	if !ok {
		return shop.ErrBusy
	}
	return sellIf(ctx, db, order, func(tx shop.GuardedTx) (bool, error) {
		return tx.SetStockWithToken(ctx, stock-1, token)
	})
}

// sellIf adds the ticket if the write of the stock is accepted.
func sellIf(ctx context.Context, db shop.GuardedDB, order shop.Order, write func(shop.GuardedTx) (bool, error)) error {
	return db.Transaction(ctx, func(tx shop.GuardedTx) error {
		ok, err := write(tx)
		if err != nil {
			return err
		}
		if !ok {
			return shop.ErrBusy
		}
		return tx.AddTicket(ctx, order.Buyer)
	})
}

// sellTicketFirst makes a second click wait for the unique key, and not for the stock.
func sellTicketFirst(ctx context.Context, _ *redis.Client, db shop.GuardedDB, order shop.Order) error {
	return db.Transaction(ctx, func(tx shop.GuardedTx) error {
		has, err := tx.HasTicket(ctx, order.Buyer)
		if err != nil {
			return err
		}
		if has {
			return shop.ErrHasTicket
		}
		if err := tx.AddTicket(ctx, order.Buyer); err != nil {
			return err
		}
		ok, err := tx.DecrementStock(ctx)
		if err == nil && !ok {
			return shop.ErrSoldOut
		}
		return err
	})
}
