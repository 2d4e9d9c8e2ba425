package embedded

import (
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"
)

// The texts are those of Redis 7.0 without the SHA-1, except for the wording of the interpreter.
func TestErrorsOfScripts(t *testing.T) {
	InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		client, ctx, keys := connect(), t.Context(), []string{"lock"}
		require.NoError(t, client.Set(ctx, "lock", "one", 0).Err())
		for script, want := range map[string]string{
			"return redis.call('hget', KEYS[1], 'f')":        "WRONGTYPE Operation against a key holding the wrong kind of value on @user_script:1.",
			"\nredis.call('pexpire', KEYS[1], tostring(.5))": "ERR value is not an integer or out of range on @user_script:2.",
			"redis.call('get', ARGV[1])":                     "ERR Lua redis lib command arguments must be strings or integers on @user_script:1.",
			"\n\nreturn x":                                   "ERR user_script:3: Script attempted to access nonexistent global variable 'x' on @user_script:3.",
			"x = 1":                                          "ERR user_script:1: Script attempted to create global variable 'x' on @user_script:1.",
			"return ARGV[1] + 1":                             "ERR user_script:1: cannot perform add operation between nil and number on @user_script:1.",
			"error('NOT mine')":                              "ERR user_script:1: NOT mine on @user_script:1.",
			"return redis.error_reply('not the owner')":      "not the owner",
			"return (":                                       "ERR Error compiling script (new function): <string> at EOF:   syntax error ",
		} {
			require.EqualError(t, client.Eval(ctx, script, keys).Err(), want)
			_, err := client.TxPipelined(ctx, func(p redis.Pipeliner) error { return p.Eval(ctx, script, keys).Err() })
			require.EqualError(t, err, want, "in a transaction")
		}
	})
}
