package faultsim

import (
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"
)

// The runtime must wait for a reply as long as the client does. A new version of go-redis can change this.
func TestReadTimeoutIsThatOfTheClient(t *testing.T) {
	client := redis.NewClient(&redis.Options{Addr: miniredis.RunT(t).Addr()})
	defer client.Close()
	require.Equal(t, client.Options().ReadTimeout, DefaultReadTimeout)

	commands, ctx := client.Pipeline(), t.Context() // a pipeline sends nothing before Exec
	for _, test := range []struct {
		cmd  redis.Cmder
		want time.Duration
	}{
		{commands.Get(ctx, "key"), 5 * time.Second},
		{commands.Do(ctx, "BLPOP", "list", 3), 5 * time.Second}, // the client does not know that it blocks
		{commands.BLPop(ctx, 3*time.Second, "list"), 13 * time.Second},
		{commands.BRPopLPush(ctx, "a", "b", 2*time.Second), 12 * time.Second},
		{commands.XRead(ctx, &redis.XReadArgs{Streams: []string{"stream", "$"}, Block: time.Second}), 11 * time.Second},
		{commands.BLPop(ctx, 0, "list"), 0},
		{commands.LRange(ctx, "list", 0, 1), 5 * time.Second}, // of the same type as BLPop
	} {
		require.Equal(t, test.want, ReadTimeoutOf(test.cmd), test.cmd.String())
	}
}
