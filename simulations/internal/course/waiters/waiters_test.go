package waiters

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/locks"
)

// Lesson 4 presents this lock as correct.
func TestWakingHoldsInEveryInterleaving(t *testing.T) {
	waking := Subjects()[1]
	for _, race := range []string{"misdelete", "gc-pause", "handoff", "holder-crash"} {
		scenario, err := simulations.FindScenario(race, simulations.Scenarios())
		require.NoError(t, err)
		simulations.Play(t, scenario, waking).Require(t, verdict.Holds, scenario.About)
	}
	explorer.Explore(t, waking, explorer.Bounds{Actors: 2, Expiries: 1}).Require(t, verdict.Holds, "")
}

// Lesson 4 quotes these numbers as the reason for the queue.
func TestCommandsOfFiftyWaiters(t *testing.T) {
	all, one := commandsToServe(t, Subjects()[1], 50), commandsToServe(t, simulations.Stages()[3], 50)
	t.Logf("A release wakes all waiters: %d commands. It wakes one (stage 4): %d commands.", all, one)
	require.EqualValues(t, 2602, all)
	require.EqualValues(t, 101, one)
}

// commandsToServe counts the commands sent from the holder's release until each
// of n waiters has had the lock.
func commandsToServe(t *testing.T, subject locks.Subject, n int) int64 {
	const ttl = 10 * time.Second
	var commands atomic.Int64
	count := clienthook.Hook(func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
		err := send(ctx, cmds)
		if !redis.HasErrorPrefix(err, "NOSCRIPT") {
			commands.Add(int64(len(cmds)))
		}
		return err
	})
	embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		newLock := func() locks.Locker {
			client := connect()
			client.AddHook(count)
			return subject.New(client, "order")
		}
		holder := newLock()
		taken, err := holder.TryLock(t.Context(), ttl)
		require.True(t, taken, err)

		var waiters sync.WaitGroup
		for range n {
			lock := newLock()
			waiters.Go(func() {
				require.NoError(t, lock.(locks.Waiter).Lock(t.Context(), ttl))
				time.Sleep(10 * time.Millisecond)
				require.NoError(t, lock.Unlock(t.Context()))
			})
		}
		time.Sleep(time.Second)
		commands.Store(0)
		require.NoError(t, holder.Unlock(t.Context()))
		waiters.Wait()
	})
	return commands.Load()
}
