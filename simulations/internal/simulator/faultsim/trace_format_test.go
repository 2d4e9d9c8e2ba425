package faultsim_test

import (
	"testing"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/faultsim"
)

func TestScriptWithAByteOrderMarkIsExplained(t *testing.T) {
	client := redis.NewClient(&redis.Options{Addr: miniredis.RunT(t).Addr()})
	defer client.Close()
	for script, explained := range map[string]bool{"\ufeffreturn 1": true, "retrun 1": false} {
		for _, cmd := range []redis.Cmder{client.Eval(t.Context(), script, nil), client.ScriptLoad(t.Context(), script)} {
			reply := faultsim.TraceReply(cmd, cmd.Err())
			require.True(t, reply.Error, cmd)
			require.Equal(t, explained, reply.Message == faultsim.ByteOrderMarkAdvice("The script"), cmd)
		}
	}
}
