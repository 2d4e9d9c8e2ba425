package beyond_test

import (
	"context"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/alicebob/miniredis/v2/server"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/locks"
)

// When a Ring cannot reach the server of a key, it uses another one, where the lock is free.
func TestRingIsRejected(t *testing.T) {
	ring := redis.NewRing(&redis.RingOptions{})
	defer ring.Close()
	for _, subject := range beyond.Columns() {
		lock := subject.Holder([]redis.UniversalClient{ring}, "order")
		taken, err := lock.TryLock(t.Context(), time.Second)
		require.False(t, taken, subject.Name)
		require.ErrorContains(t, err, "redis.Ring", subject.Name)
		if waiter, waits := lock.(locks.Waiter); waits {
			require.ErrorContains(t, waiter.Lock(t.Context(), time.Second), "redis.Ring", subject.Name)
		}
	}
}

// MultiDBClient is a user's wrapper, which only has the name of a rejected client.
type MultiDBClient struct{ redis.UniversalClient }

func TestWrappedClientIsAccepted(t *testing.T) {
	for _, subject := range beyond.Columns() {
		embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
			pipeliner, err := connect().(*redis.Client).AutoPipeline()
			require.NoError(t, err)
			defer pipeliner.Close()
			for _, client := range []redis.UniversalClient{MultiDBClient{connect()}, &MultiDBClient{connect()}, pipeliner} {
				lock := subject.Holder([]redis.UniversalClient{client}, "order")
				taken, err := lock.TryLock(t.Context(), time.Second)
				require.NoError(t, err, subject.Name)
				require.True(t, taken, subject.Name)
				require.NoError(t, lock.Unlock(t.Context()), subject.Name)
			}
		})
	}
}

// tryAgain is the error of a script with several keys while a Cluster moves their slot to another node.
type tryAgain struct{}

func (tryAgain) Error() string { return "TRYAGAIN Multiple keys request during rehashing of slot" }
func (tryAgain) RedisError()   {}

func TestLockWhileSlotMoves(t *testing.T) {
	for _, subject := range beyond.Columns() {
		t.Run(subject.Name, func(t *testing.T) {
			embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
				var moved time.Time
				client := connect()
				client.AddHook(clienthook.Hook(func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
					if ctx.Err() != nil {
						return clienthook.Fail(cmds, ctx.Err())
					}
					if hasSeveralKeys(cmds[0]) && time.Now().Before(moved) {
						return clienthook.Fail(cmds, tryAgain{})
					}
					return send(ctx, cmds)
				}))
				lock := subject.Holder([]redis.UniversalClient{client}, "order")
				for range 2 {
					moved = time.Now().Add(5 * time.Second)
					taken, err := lock.TryLock(t.Context(), 10*time.Second)
					require.NoError(t, err)
					require.True(t, taken)
					moved = time.Now().Add(5 * time.Second)
					require.NoError(t, lock.Unlock(t.Context()))
				}
				waiter, waits := lock.(locks.Waiter)
				if !waits {
					return
				}
				require.NoError(t, waiter.Lock(t.Context(), 10*time.Second))
				moved = time.Now().Add(time.Minute)
				require.ErrorIs(t, lock.Unlock(t.Context()), tryAgain{}, "after one TTL")
				moved = time.Now()
				require.ErrorContains(t, lock.Unlock(t.Context()), "not held")
				moved = time.Now().Add(time.Minute)
				require.ErrorIs(t, waiter.Lock(t.Context(), time.Second), tryAgain{}, "after one TTL")
				ctx, cancel := context.WithTimeout(t.Context(), time.Second)
				defer cancel()
				require.ErrorIs(t, waiter.Lock(ctx, 10*time.Second), context.DeadlineExceeded)
				time.Sleep(11 * time.Second) // until the lock does not try to release any more
			})
		})
	}
}

// A last attempt at the time limit would race with that limit, and the error would not always name the moving slot.
func TestRetriesEndBeforeTheirTimeLimit(t *testing.T) {
	checked := 0
	for _, subject := range beyond.Columns() {
		for _, ttl := range []time.Duration{time.Second, 1050 * time.Millisecond, 3 * time.Second} {
			embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
				var firstSent sync.Map // by script
				client := connect()
				client.AddHook(clienthook.Hook(func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
					if !hasSeveralKeys(cmds[0]) {
						return send(ctx, cmds)
					}
					first, _ := firstSent.LoadOrStore(cmds[0].Args()[1], time.Now())
					assert.Less(t, time.Since(first.(time.Time)), ttl, subject.Name)
					return clienthook.Fail(cmds, tryAgain{})
				}))
				if waiter, waits := subject.Holder([]redis.UniversalClient{client}, "order").(locks.Waiter); waits {
					require.ErrorIs(t, waiter.Lock(t.Context(), ttl), tryAgain{})
					time.Sleep(2 * ttl) // until the lock does not try to release any more
					checked++
				}
			})
		}
	}
	require.NotZero(t, checked)
}

func hasSeveralKeys(script redis.Cmder) bool {
	keys, _ := script.Args()[min(2, len(script.Args())-1)].(int)
	return keys > 1
}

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
