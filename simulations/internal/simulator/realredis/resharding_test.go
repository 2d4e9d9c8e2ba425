//go:build unix && long

package realredis_test

import (
	"context"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/realredis"
)

// While a Cluster moves the slot of a lock, a script with several keys works only if all of them are on one node. And a
// Cluster client resends commands with every value of MaxRetries.
func TestLocksOnAClusterClient(t *testing.T) {
	t.Parallel()
	c := realredis.StartCluster(t, false)
	for _, subject := range beyond.Columns()[2:6] { // stage 3 has only one key in its script
		t.Run(subject.Name, func(t *testing.T) {
			client := autoClose(t, c.Client())
			lock := subject.Holder([]redis.UniversalClient{client}, subject.Name)
			for _, call := range []func() error{
				func() error {
					taken, err := lock.TryLock(t.Context(), 10*time.Second)
					require.True(t, taken || err != nil)
					return err
				},
				func() error { return lock.Unlock(t.Context()) },
			} {
				finish := c.BeginMove(subject.KeyOf(subject.Name))
				finished := make(chan error)
				time.AfterFunc(time.Second, func() {
					defer close(finished) // finish does not return if it fails
					finish()
				})
				err := call()
				require.NoError(t, await(finished), "the slot is still moving")
				require.NoError(t, err)
			}
			require.Zero(t, client.Exists(context.Background(), subject.KeyOf(subject.Name)).Val())
		})
	}
	t.Run("MaxRetries -1 has no effect", func(t *testing.T) {
		cutter := &connectionCutter{}
		client := autoClose(t, redis.NewClusterClient(&redis.ClusterOptions{
			Addrs: []string{c.Primaries[0].Addr()}, MaxRetries: -1, Dialer: cutter.dial,
		}))
		cutter.cutNext("lock:{order}")
		require.True(t, contract.Takes(t, beyond.Columns()[2].New(client, "order"), time.Minute))
		require.EqualValues(t, 1, cutter.cuts.Load())
	})
}
