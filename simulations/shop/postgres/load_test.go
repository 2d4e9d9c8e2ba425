//go:build unix

package postgres

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/shopcheck"
	"redislocklab/simulations/realredis"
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
