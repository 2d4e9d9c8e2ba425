package beyond_test

import (
	"slices"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/alicebob/miniredis/v2/server"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond"
	"redislocklab/simulations/contract"
	"redislocklab/simulations/locks"
)

// oldServer starts a server that replies like Redis 6.0.5 to commands that it does not know.
func oldServer(t *testing.T) *miniredis.Miniredis {
	s := miniredis.RunT(t)
	s.Server().SetPreHook(func(peer *server.Peer, command string, args ...string) bool {
		switch {
		case command == "SET" && slices.Contains(args, "NX") && slices.Contains(args, "GET"):
			peer.WriteError("ERR syntax error")
		case command == "LPOS": // only a script sends it
			peer.WriteError("ERR Unknown Redis command called from script")
		default:
			return false
		}
		return true
	})
	return s
}

// The error of a lock names the version that it needs, and an attempt leaves no key.
func TestOldServer(t *testing.T) {
	for i, subject := range beyond.Columns()[:6] {
		t.Run(subject.Name, func(t *testing.T) {
			t.Parallel()
			s := oldServer(t)
			client := redis.NewClient(&redis.Options{Addr: s.Addr()})
			defer client.Close()
			a, b := subject.New(client, "order"), subject.New(client, "order")
			if i == 0 { // stage 1 needs no recent command
				require.True(t, contract.Takes(t, a, time.Minute))
				require.False(t, contract.Takes(t, b, time.Minute))
				require.NoError(t, a.Unlock(t.Context()))
				return
			}
			if i < 3 {
				_, err := a.TryLock(t.Context(), time.Minute)
				require.ErrorContains(t, err, "SET with NX and GET needs Redis 7.0")
				require.Empty(t, s.Keys())
				return
			}
			require.True(t, contract.Takes(t, a, time.Minute))
			err := b.(locks.Waiter).Lock(t.Context(), 100*time.Millisecond)
			require.ErrorContains(t, err, "LPOS needs Redis 6.0.6")
			require.NoError(t, a.Unlock(t.Context()))
		})
	}
}
