package peers

import (
	"errors"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/bsm/redislock"
	"github.com/redis/go-redis/v9"
	"github.com/redis/rueidis"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/contract"
)

// These tests show what simulations/docs/choosing-a-lock.md says about the libraries, and no race does.

// redislock compares only the token, so two processes with the same one hold the lock at the same time.
func TestRedislockWithTheSameToken(t *testing.T) {
	server := miniredis.RunT(t)
	client := redis.NewClient(&redis.Options{Addr: server.Addr()})
	defer client.Close()
	for token, want := range map[string]error{"the same": nil, "": redislock.ErrNotObtained} { // "": a random one
		options := &redislock.Options{Token: token}
		_, err := redislock.Obtain(t.Context(), client, "order"+token, time.Minute, options)
		require.NoError(t, err)
		_, err = redislock.Obtain(t.Context(), client, "order"+token, time.Minute, options)
		t.Logf("token %q: the second process gets: %v", token, err)
		require.True(t, errors.Is(err, want), "%v", err)
	}
}

// rueidislock sends the end of the lease as a time of its own clock, and renews after half of the lease. If the clock of
// the server is ahead by more than that, the lease ends there before the renewal, and two processes hold the lock.
func TestRueidislockOnAServerWithAnotherTime(t *testing.T) {
	const lease = 10 * time.Minute
	for ahead, both := range map[time.Duration]bool{lease/2 - time.Minute: false, lease/2 + time.Minute: true} {
		server := miniredis.RunT(t)
		server.SetTime(time.Now().Add(ahead))
		connect := func() *Rueidislock {
			lock := NewRueidislock(rueidis.ClientOption{InitAddress: []string{server.Addr()}, DisableCache: true}, "order")
			t.Cleanup(lock.Close)
			return lock
		}
		a, b := connect(), connect()
		require.True(t, contract.Takes(t, a, lease))
		server.FastForward(lease / 2)
		taken := contract.Takes(t, b, lease)
		t.Logf("the clock of the server is ahead by %s, and the lease is %s: both hold the lock: %t", ahead, lease, taken)
		require.Equal(t, both, taken)
		require.NoError(t, a.Context().Err())
	}
}
