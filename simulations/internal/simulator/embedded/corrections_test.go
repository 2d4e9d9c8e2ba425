package embedded

import (
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/bubble"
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

func TestServerKnowsWhatItLacks(t *testing.T) {
	eval := func(script string) []any { return []any{"eval", script, 0} }
	for _, test := range []struct {
		command []any
		lacks   string
	}{
		{eval("#!lua flags=allow-oom\nreturn 1"), "the script header #!lua"},
		{[]any{"script", "load", "#!lua\nreturn 1"}, "the script header #!lua"},
		{eval("local m = cmsgpack return m.pack(1)"), "cmsgpack"},
		{eval("return 'a'..struct.pack('b', 1)"), "struct.pack"},
		{eval("return bit.band(3, 1)"), "bit.band"},
		{eval("return cjson.decode('[null]')[1] == cjson.null"), "cjson.null"},
		{eval("return redis.REDIS_VERSION_NUM >= 0"), "redis.REDIS_VERSION_NUM"},
		{eval("return redis.acl_check_cmd('get', 'a')"), "redis.acl_check_cmd"},
		{eval("return redis.call('hpexpire', 'a', 1)"), "HPEXPIRE"},
		{eval("return redis.call('object', 'encoding', 'a')"), "a command of the script"},
		{[]any{"info", "replication"}, "INFO REPLICATION"},
		{[]any{"pubsub", "shardnumsub", "a"}, "PUBSUB SHARDNUMSUB"},
		{[]any{"fcall", "release", 0}, "FCALL"},

		// These work, or are mistakes on every server.
		{eval("-- no cmsgpack\nreturn 'bit.band' .. [[struct.pack]] .. cjson.encode(1)"), ""},
		{eval("local orbit = {band = 1} return orbit.band"), ""},
		{eval("return redis.cal('get', 'a')"), ""},
		{eval("return end"), ""},
		{[]any{"expire", "a", 1, "soon"}, ""},
	} {
		require.NoError(t, bubble.Run(t, func(t *testing.T) {
			server := New()
			defer server.Close()
			client := server.Connect()
			defer client.Close()
			cmd := redis.NewCmd(t.Context(), test.command...)
			_ = server.Carry([]redis.Cmder{cmd}, func() error { return client.Process(t.Context(), cmd) })
			require.Equal(t, test.lacks, server.Lacks(), "%q", test.command)
		}))
	}
}
