//go:build unix && long

package realredis_test

import (
	"context"
	"errors"
	"log"
	"os"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/realredis"
	renewal "redislocklab/stage5_renewal"
)

const (
	frozenWaiters = 20
	liveWaiters   = 10
)

// Redis still counts the subscriptions of a stopped process. Each delay lasts one lease, so a delay for every frozen waiter
// would take several leases in all.
func TestFrozenWaitersCostOneDelay(t *testing.T) {
	const key, lease = "lock:{order}", 3 * time.Second
	server := realredis.Start(t)
	client := autoClose(t, server.Client())
	holder := renewal.New(client, "order")
	require.True(t, contract.Takes(t, holder, lease))

	executable, err := os.Executable()
	require.NoError(t, err)
	frozen := limitedCommand(t, executable)
	frozen.Env = append(os.Environ(), "REALREDIS_ROLE=waiters", "REALREDIS_ADDR="+server.Addr())
	frozen.Stderr = os.Stderr
	require.NoError(t, frozen.Start())
	awaitQueue(t, client, key, frozenWaiters)
	require.NoError(t, frozen.Process.Signal(syscall.SIGSTOP))

	var firstEntry atomic.Pointer[time.Time]
	live := make(chan error, 1)
	go func() {
		live <- takeTurns(client, liveWaiters, lease, func() { firstEntry.CompareAndSwap(nil, new(time.Now())) })
	}()
	awaitQueue(t, client, key, frozenWaiters+liveWaiters)
	require.NoError(t, holder.Unlock(t.Context()))
	require.NoError(t, await(live))
	require.Less(t, time.Since(*firstEntry.Load()), lease/2, "the live waiters were delayed again")

	require.NoError(t, frozen.Process.Signal(syscall.SIGCONT))
	require.NoError(t, frozen.Wait(), "the frozen waiters get the lock when they resume")
}

// takeTurns lets so many waiters work under the lock, and returns when all have finished.
func takeTurns(client redis.UniversalClient, waiters int, ttl time.Duration, work func()) (err error) {
	results := make(chan error)
	for range waiters {
		go func() {
			results <- renewal.WithLock(context.Background(), client, "order", ttl, limit, func(context.Context) error {
				work()
				time.Sleep(10 * time.Millisecond)
				return nil
			})
		}()
	}
	for range waiters {
		err = errors.Join(err, <-results)
	}
	return err
}

func runWaiters() {
	client := redis.NewClient(&redis.Options{Addr: os.Getenv("REALREDIS_ADDR")})
	if err := takeTurns(client, frozenWaiters, 10*time.Second, func() {}); err != nil {
		log.Fatal(err)
	}
}
