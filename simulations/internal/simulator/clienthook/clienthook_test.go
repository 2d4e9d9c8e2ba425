package clienthook_test

import (
	"context"
	"errors"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/internal/simulator/embedded"
)

func TestFailHidesTheRepliesOfExecutedCommands(t *testing.T) {
	lost := errors.New("the reply was lost")
	for name, pipelined := range map[string]func(redis.UniversalClient, context.Context, func(redis.Pipeliner) error) ([]redis.Cmder, error){
		"pipeline":    redis.UniversalClient.Pipelined,
		"transaction": redis.UniversalClient.TxPipelined,
		"single command": func(client redis.UniversalClient, ctx context.Context, _ func(redis.Pipeliner) error) ([]redis.Cmder, error) {
			cmd := client.Incr(ctx, "counter")
			return []redis.Cmder{cmd}, cmd.Err()
		},
	} {
		t.Run(name, func(t *testing.T) {
			embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
				client, handled := connect(), 0
				client.AddHook(clienthook.Hook(func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
					handled++
					require.NoError(t, send(ctx, cmds))
					return clienthook.Fail(cmds, lost)
				}))
				cmds, err := pipelined(client, t.Context(), func(p redis.Pipeliner) error { return p.Incr(t.Context(), "counter").Err() })
				require.ErrorIs(t, err, lost)
				require.Zero(t, cmds[0].(*redis.IntCmd).Val())
				require.Equal(t, 1, handled, "a pipeline is handled as a whole, and the handshake is not handled")
				require.Equal(t, "1", connect().Get(t.Context(), "counter").Val(), "Redis has executed it")
			})
		})
	}
}
