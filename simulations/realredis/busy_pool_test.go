//go:build unix && long

package realredis_test

import (
	"context"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond"
	"redislocklab/simulations/contract"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/realredis"
)

// The program keeps all connections of its client busy, so a lock that uses the same client cannot renew its lease. A
// lock with a separate client can.
func TestAllConnectionsOfTheClientAreBusy(t *testing.T) {
	t.Parallel()
	server := realredis.Start(t)
	for _, subject := range beyond.Columns()[4:6] {
		t.Run(subject.Name, func(t *testing.T) {
			t.Parallel()
			ctx, poolSize := t.Context(), 2
			connect := func() *redis.Client {
				return autoClose(t, redis.NewClient(&redis.Options{Addr: server.Addr(), PoolSize: poolSize}))
			}
			program := connect()
			shared, separate := subject.New(program, subject.Name+" shared"), subject.New(connect(), subject.Name+" separate")
			require.True(t, contract.Takes(t, shared, lease))
			require.True(t, contract.Takes(t, separate, lease))
			for range poolSize {
				go program.BLPop(ctx, 3*lease, "jobs")
			}
			time.Sleep(2 * lease)
			loss, failed := context.Cause(shared.(locks.LossNotifier).Context()), shared.Unlock(ctx)
			t.Logf("the program's client: %v; Unlock: %v", loss, failed)
			require.ErrorContains(t, loss, "lost")
			require.Error(t, failed)
			require.NoError(t, separate.(locks.LossNotifier).Context().Err())
			require.NoError(t, separate.Unlock(ctx))
			t.Log("a separate client: the lock is kept")
		})
	}
}
