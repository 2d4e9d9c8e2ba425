package contract

import (
	"strings"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/embedded"
)

func TestEveryCommandIsCountedExceptPingAndTheHandshake(t *testing.T) {
	embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		ctx, client, sent := t.Context(), connect(), new(commandCounter)
		client.AddHook(sent)
		require.NoError(t, client.Ping(ctx).Err())
		require.Zero(t, sent.total())

		likeCommands := strings.Repeat("*1\r\n$3\r\nget\r\n", 500) // and longer than the buffer of the client
		require.NoError(t, client.Set(ctx, "key", likeCommands, 0).Err())
		require.EqualValues(t, 1, sent.total())

		_, err := client.Pipelined(ctx, func(p redis.Pipeliner) error {
			p.Ping(ctx)
			for range 100 {
				p.Exists(ctx, "key")
			}
			return nil
		})
		require.NoError(t, err)
		require.EqualValues(t, 101, sent.total())

		subscription := client.Subscribe(ctx, "channel")
		defer subscription.Close()
		require.NoError(t, subscription.Ping(ctx))
		require.EqualValues(t, 102, sent.total())
	})
}
