package embedded

import (
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"
)

func TestTTLIsRounded(t *testing.T) {
	InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		client := connect()
		for milliseconds, seconds := range map[time.Duration]time.Duration{499: 0, 500: 1, 9499: 9, 9999: 10} {
			require.NoError(t, client.Set(t.Context(), "lock", "", milliseconds*time.Millisecond).Err())
			require.Equal(t, seconds*time.Second, client.TTL(t.Context(), "lock").Val())
		}
	})
}

// The result does not depend on how the server has got the script.
func TestScriptPrintsNumbersLikeRedis(t *testing.T) {
	script := redis.NewScript("return tostring(1800000000000001)")
	for _, load := range []bool{false, true} {
		InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
			client, ctx := connect(), t.Context()
			if load {
				require.NoError(t, script.Load(ctx, client).Err())
			}
			require.Equal(t, "1.8e+15", script.Run(ctx, client, nil).Val())
			require.Equal(t, "1.8e+15", script.EvalSha(ctx, client, nil).Val())
			require.Equal(t, []bool{true}, script.Exists(ctx, client).Val())
			require.Equal(t, "1.8e+15", script.EvalSha(ctx, client, nil).Val())
			require.NoError(t, client.ScriptFlush(ctx).Err())
			require.ErrorContains(t, script.EvalSha(ctx, client, nil).Err(), "NOSCRIPT")
		})
	}
}
