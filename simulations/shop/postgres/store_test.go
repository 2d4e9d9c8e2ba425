//go:build unix

package postgres

import (
	"database/sql"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/shopcheck"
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
