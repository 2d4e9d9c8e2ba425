package native_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/alicebob/miniredis/v2/server"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond"
	"redislocklab/simulations/beyond/native"
	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/embedded"
)

func TestContract(t *testing.T) {
	contract.Test(t, beyond.Subjects()[2], contract.Errors{
		NotHeld: native.ErrNotHeld,
		Held:    native.ErrHeld,
		Busy:    native.ErrBusy,
		Invalid: native.ErrInvalid,
	}, embedded.InBubble)
}

// On an older server TryLock fails before the caller starts to work, and acquires nothing. After an
// update of the server, the same *Lock works.
func TestServerWithoutDELEX(t *testing.T) {
	oldServer := miniredis.RunT(t)
	updated := false
	oldServer.Server().SetPreHook(func(peer *server.Peer, command string, args ...string) bool {
		if command != "DELEX" || updated {
			return false
		}
		peer.WriteError(fmt.Sprintf("ERR unknown command 'DELEX', with args beginning with: '%s' ", strings.Join(args, "' '")))
		return true
	})
	client := redis.NewClient(&redis.Options{Addr: oldServer.Addr(), MaxRetries: -1})
	defer client.Close()
	lock := native.New(client, "order")
	for range 2 {
		taken, err := lock.TryLock(t.Context(), time.Minute)
		require.Equal(t, native.ErrNoDelex, err)
		require.False(t, taken)
		require.Empty(t, oldServer.Keys())
		require.ErrorIs(t, lock.Unlock(t.Context()), native.ErrNotHeld)
	}
	updated = true
	require.True(t, contract.Takes(t, lock, time.Minute))
	require.NoError(t, lock.Unlock(t.Context()))
}

// A *Lock tests once whether the server has DELEX. After that, a lock and unlock are two commands, and
// no script has to be loaded.
func TestCommands(t *testing.T) {
	embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		client := connect()
		wire, lock := contract.NewWire(t, client), native.New(client, "order")
		for range 3 {
			require.True(t, contract.Takes(t, lock, time.Minute))
			require.NoError(t, lock.Unlock(t.Context()))
		}
		var commands []string
		for _, args := range wire.Arguments() {
			commands = append(commands, fmt.Sprint(args[0]))
		}
		require.Equal(t, "DELEX SET DELEX SET DELEX SET DELEX", strings.Join(commands, " "))
	})
}
