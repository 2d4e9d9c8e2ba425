package blocking_test

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/stagetest"
)

// With a long queue and a short TTL, some waiter's timer always fires between a
// release and the request of the waiter that it woke. That is no lost wake-up.
func TestLiveWaitersAreWokenOneAtATime(t *testing.T) {
	for _, stage := range simulations.Stages()[3:] {
		for _, giveUp := range []bool{false, true} {
			t.Run(fmt.Sprintf("%s, giving up: %t", stage.Name, giveUp), func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) { testLiveWaiters(t, stage, giveUp) })
			})
		}
	}
}

// With giveUp, every third waiter that is woken gives up at that very moment.
func testLiveWaiters(t *testing.T, stage locks.Subject, giveUp bool) {
	const waiters, ttl, work, oneWay = 50, 100 * time.Millisecond, 40 * time.Millisecond, 5 * time.Millisecond
	server := stagetest.NewRedis()
	defer server.Close()
	var (
		turn          = make(chan struct{}, 1) // a mutex that the simulated clock understands
		cancels       = map[string]func(){}    // by the waiter's channel
		wakeUps, most int
	)
	slowNetwork := func(cancel func()) stagetest.Hook {
		return func(ctx context.Context, cmds []redis.Cmder, send stagetest.Send) error {
			time.Sleep(oneWay)
			defer time.Sleep(oneWay)
			turn <- struct{}{}
			defer func() { <-turn }()
			args := cmds[0].Args() // EVALSHA, the script, the number of keys, the keys, the token
			cancels[fmt.Sprint(lockKey, ":", args[3+args[2].(int)])] = cancel
			err, woken := send(context.WithoutCancel(ctx), cmds), 0
			for _, message := range server.TakePublished() {
				if message.Reply.Text == "0" {
					continue
				}
				woken++
				if wakeUps++; giveUp && wakeUps%3 == 0 {
					cancels[message.Args[0]]()
				}
			}
			most = max(most, woken)
			return err
		}
	}

	var all sync.WaitGroup
	for range waiters {
		ctx, cancel := context.WithCancel(t.Context())
		client := server.Connect()
		defer client.Close()
		client.AddHook(slowNetwork(cancel))
		all.Go(func() {
			if l := stage.New(client, "order").(waitingLock); l.Lock(ctx, ttl) == nil {
				time.Sleep(work)
				_ = l.Unlock(ctx)
			}
		})
	}
	all.Wait()
	time.Sleep(5 * time.Second) // for the releases of those that gave up
	turn <- struct{}{}
	require.Greater(t, wakeUps, waiters/2)
	require.Equal(t, 1, most, "a release has woken several waiters")
	require.Empty(t, server.Keys())
}

// A waiter that answers within a second is only slow.
func TestSlowWaiterIsNotTakenForFrozen(t *testing.T) {
	const ttl = 30 * time.Second
	inBothStages(t, func(t *testing.T, q queueTest) {
		holder := q.holder(t, ttl)
		slow := q.startWaiter(t, ttl)
		others := []*waiter{q.startWaiter(t, ttl), q.startWaiter(t, ttl), q.startWaiter(t, ttl)}
		slow.wire.Hold()
		require.NoError(t, holder.Unlock(t.Context()))
		time.Sleep(990 * time.Millisecond)

		before := sentBy(others)
		require.NoError(t, q.holder(t, ttl).Unlock(t.Context()))
		synctest.Wait()
		require.Equal(t, 1, sentBy(others)-before)
		requireAcquired(t, others[0])
		requireAcquired(t, others[1])
		requireAcquired(t, others[2])
	})
}

// The record of a woken waiter must cost nothing unless a process waits.
func TestFreeLockDoesNotReadTheRecord(t *testing.T) {
	inBothStages(t, func(t *testing.T, q queueTest) {
		// Reading a list with GET would fail the script.
		require.NoError(t, q.connect().RPush(t.Context(), woken, "no record").Err())
		require.NoError(t, q.holder(t, lease).Unlock(t.Context()))
	})
}
