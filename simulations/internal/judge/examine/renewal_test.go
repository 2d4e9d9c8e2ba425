package examine

import (
	"strings"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/locks"
)

// Each renewal has only one reason to count. The lock's name is "order", but its key lacks that, which keeps the two apart.
func TestEachReasonForARenewal(t *testing.T) {
	locks.WithRedis(func(connect func() redis.UniversalClient) {
		lock := heldLock{key: "mutex", token: "secret", observer: connect()}
		require.NoError(t, lock.observer.MSet(t.Context(), "mutex", 1, "mutex:info", 1, "status", 1, "order:status", 1).Err())
		for _, test := range []struct {
			reason, renewal, heartbeat string
		}{
			{"the token in a plain command", "set status secret", "set status busy"},
			{"the token in a script", "eval script 1 status by:secret", "eval script 1 status busy"},
			{"the key in a script", "EVALSHA hash 1 mutex", "EVALSHA hash 1 status"},
			{"the key in a script's text", "eval pexpire('mutex') 0", "eval pexpire('status') 0"},
			{"the name in a script", "eval script 0 order", "publish events order"},
			{"the name in a function", "fcall function 0 order", "fcall function 0 status"},
			{"the key", "pttl mutex", "publish mutex alive"},
			{"a second key", "exists status mutex", "exists status mutex:info"},
			{"EXPIRE of a companion", "PEXPIRE mutex:info 1000", "PEXPIRE status 1000"},
			{"GETEX of a companion", "getex mutex:info px 1000", "get mutex:info"},
			{"SET XX of a companion", "set mutex:info busy XX", "set mutex:info busy"},
			{"EXPIRE of a missing key", "expireat missing 1000", "get missing"},
			{"a missing key with the name", "get order", "get order:status"},
			{"an empty key", "get ", "echo "},
		} {
			assert.True(t, lock.mayRenew(strings.Split(test.renewal, " ")), test.reason)
			assert.False(t, lock.mayRenew(strings.Split(test.heartbeat, " ")), test.reason)
		}

		lock.token = ""
		assert.True(t, lock.mayRenew([]string{"eval", "script", "0"}), "any script may have a token that the judge doesn't know")
		assert.False(t, lock.mayRenew([]string{"set", "status", "busy"}))
	})
}
