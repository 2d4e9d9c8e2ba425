package embedded_test

import (
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/embedded"
)

func TestTimeOfRedisIsNeverTheSame(t *testing.T) {
	embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		client, seen := connect(), map[string]bool{}
		for range 3 {
			inScript, err := client.Eval(t.Context(), `local t = redis.call('TIME') return t[1] .. ' ' .. t[2]`, nil).Text()
			require.NoError(t, err)
			seen[inScript] = true
			now, err := client.Do(t.Context(), "TIME").StringSlice()
			require.NoError(t, err)
			require.Len(t, now, 2)
			seen[now[0]+" "+now[1]] = true
		}
		require.Len(t, seen, 6)

		var now *redis.TimeCmd
		_, err := client.TxPipelined(t.Context(), func(p redis.Pipeliner) error { now = p.Time(t.Context()); return nil })
		require.NoError(t, err)
		require.NotZero(t, now.Val())
	})
}
