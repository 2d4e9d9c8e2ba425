package fenced_test

import (
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond"
	"redislocklab/simulations/beyond/fenced"
	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/embedded"
)

const ttl = time.Second

func TestContract(t *testing.T) {
	contract.Test(t, beyond.Subjects()[0], contract.Errors{
		NotHeld: fenced.ErrNotHeld,
		Held:    fenced.ErrHeld,
		Busy:    fenced.ErrBusy,
		Invalid: fenced.ErrInvalid,
		Lost:    fenced.ErrLost,
	}, embedded.InBubble)
}

// Each acquisition has a greater token than the one before.
func TestTokensGrow(t *testing.T) {
	embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		a, b := fenced.New(connect(), "order"), fenced.New(connect(), "order")
		require.Zero(t, a.FencingToken(), "before the first acquisition")
		for n := range int64(3) {
			require.True(t, contract.Takes(t, a, ttl))
			require.Equal(t, 2*n+1, a.FencingToken())
			require.False(t, contract.Takes(t, b, ttl))
			require.Zero(t, b.FencingToken(), "a failed attempt has no token")
			require.NoError(t, a.Unlock(t.Context()))
			require.NoError(t, b.Lock(t.Context(), ttl))
			require.Equal(t, 2*n+2, b.FencingToken())
			require.Equal(t, 2*n+1, a.FencingToken(), "it stays what it was: a late write must be refused")
			require.NoError(t, b.Unlock(t.Context()))
		}
	})
}

// After a lost reply, the next attempt returns the acquisition that Redis executed, and its token.
func TestLostReplyKeepsToken(t *testing.T) {
	embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		client := connect()
		wire := contract.NewWire(t, client)
		a, b := fenced.New(client, "order"), fenced.New(connect(), "order")
		wire.LoseReply()
		_, err := a.TryLock(t.Context(), ttl)
		require.ErrorIs(t, err, contract.ErrCut)
		require.True(t, contract.Takes(t, a, ttl))
		require.EqualValues(t, 1, a.FencingToken())
		require.NoError(t, a.Unlock(t.Context()))

		wire.LoseReply() // then the lease ends, and another process acquires the lock
		_, err = a.TryLock(t.Context(), ttl)
		require.ErrorIs(t, err, contract.ErrCut)
		time.Sleep(ttl + time.Millisecond)
		require.True(t, contract.Takes(t, b, ttl))
		require.EqualValues(t, 3, b.FencingToken())
		require.NoError(t, b.Unlock(t.Context()))
		require.True(t, contract.Takes(t, a, ttl))
		require.EqualValues(t, 4, a.FencingToken())
		require.NoError(t, a.Unlock(t.Context()))
	})
}

// The counter must not expire, because a token that is issued twice protects nothing.
func TestCounterHasNoTTL(t *testing.T) {
	embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		client := connect()
		a := fenced.New(client, "order")
		require.True(t, contract.Takes(t, a, ttl))
		require.NoError(t, a.Unlock(t.Context()))
		time.Sleep(time.Hour)
		require.True(t, contract.Takes(t, a, ttl))
		require.EqualValues(t, 2, a.FencingToken())
		require.Equal(t, time.Duration(-1), client.PTTL(t.Context(), "lock:{order}:fence").Val(), "the counter has no TTL")
		require.NoError(t, a.Unlock(t.Context()))
	})
}

// Above 2^53, Lua cannot distinguish neighbouring numbers, so two holders would have the same token.
func TestInvalidCounter(t *testing.T) {
	embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		client := connect()
		for counter, message := range map[any]string{1<<53 - 1: "2^53", time.Now().UnixNano(): "2^53", "seven": "integer"} {
			require.NoError(t, client.Set(t.Context(), "lock:{order}:fence", counter, 0).Err())
			taken, err := fenced.New(client, "order").TryLock(t.Context(), ttl)
			require.ErrorContains(t, err, message, counter)
			require.False(t, taken)
			require.Zero(t, client.Exists(t.Context(), "lock:{order}").Val(), "the lock is not acquired")
		}
	})
}
