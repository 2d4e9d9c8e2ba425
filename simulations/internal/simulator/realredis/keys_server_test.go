//go:build unix && long

package realredis_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/support/resp"
)

func TestKeysOfAgreesWithRedis(t *testing.T) {
	t.Parallel()
	client := autoClose(t, realredis.Start(t).Client())
	known, err := client.Command(t.Context()).Result()
	require.NoError(t, err)
	for _, example := range realredis.KeyExamples {
		command, _ := realredis.ParseExample(example)
		if known[strings.ToLower(command[0])] == nil { // it needs a newer server
			continue
		}
		var args []any
		for _, arg := range command {
			args = append(args, arg)
		}
		var keys []string
		for _, i := range resp.KeysOf(command) {
			keys = append(keys, command[i])
		}
		// Redis replies with an error if a command has no keys.
		assert.ElementsMatch(t, client.CommandGetKeys(t.Context(), args...).Val(), keys, example)
	}
}

// KeysOf assumes that a command it doesn't know has one key, in its first argument.
func TestKeysOfKnowsEveryCommandWithFixedKeysElsewhere(t *testing.T) {
	t.Parallel()
	known, err := autoClose(t, realredis.Start(t).Client()).Command(t.Context()).Result()
	require.NoError(t, err)
	for name, info := range known {
		usual := info.FirstKeyPos == 0 || info.FirstKeyPos == 1 && info.LastKeyPos == 1
		internal := slices.Contains(info.Flags, "admin") || slices.Contains(info.Flags, "module")
		forbidden := realredis.GuardServer([]string{name}) != nil
		hasExample := slices.ContainsFunc(realredis.KeyExamples, func(e string) bool { return strings.HasPrefix(e, name+" ") })
		assert.True(t, usual || internal || forbidden || hasExample, name)
	}
}
