//go:build newclient

package beyond_test

import (
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond"
)

// This test needs go-redis 9.24: make check-new-client runs it.
func TestMultiDBClientIsRejectedInEveryForm(t *testing.T) {
	multi, err := redis.NewMultiDBClient(t.Context(), &redis.MultiDBOptions{Clients: []redis.MultiDBClientConfig{
		{Options: &redis.Options{Addr: miniredis.RunT(t).Addr()}, Weight: 1},
	}})
	require.NoError(t, err)
	defer multi.Close()
	blocking, err := multi.AutoPipeline()
	require.NoError(t, err)
	async, err := multi.AsyncAutoPipeline()
	require.NoError(t, err)

	for _, client := range []redis.UniversalClient{multi, blocking, async} {
		for _, subject := range beyond.Columns() {
			_, err := subject.Holder([]redis.UniversalClient{client}, "order").TryLock(t.Context(), time.Minute)
			require.ErrorContains(t, err, "redis.MultiDBClient", subject.Name)
		}
	}
}
