package shop

import (
	"context"
	"net"
	"testing"
	"testing/synctest"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	renewal "redislocklab/stage5_renewal"
)

// stalledDB calls onBegin, and then waits until the context ends.
type stalledDB struct {
	DB
	onBegin func()
}

func (db stalledDB) Transaction(ctx context.Context, _ func(Tx) error) error {
	db.onBegin()
	<-ctx.Done()
	return ctx.Err()
}

func TestSellWithWatchdogReportsALoss(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		server := miniredis.NewMiniRedis()
		defer server.Close()
		dial := func(context.Context, string, string) (net.Conn, error) { return server.Dial() }
		client := redis.NewClient(&redis.Options{Addr: "127.0.0.1:0", Dialer: dial, Protocol: 2, DisableIdentity: true})
		defer client.Close()

		db := stalledDB{onBegin: func() { server.Del("lock:{stock}") }}
		err := SellWithWatchdog(t.Context(), client, db, Order{Buyer: "Ann"})
		require.ErrorIs(t, err, renewal.ErrLost)
		require.ErrorIs(t, err, context.Canceled)
	})
}
