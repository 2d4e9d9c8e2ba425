//go:build unix

package peers

import (
	"context"
	"testing"
	"time"

	"github.com/redis/rueidis/rueidislock"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/realredis"
)

// With its options unchanged, the snippet uses client tracking, which only a real server has. A waiter then does not
// poll, so only the release can wake it before the lease ends.
func TestSnippetOfRueidislockWakesAWaiterOnARealServer(t *testing.T) {
	testlevel.Long(t)
	const ttl, wait = time.Hour, time.Minute
	server := realredis.Start(t)
	withLock := func(work func(context.Context) error) error {
		locker, err := rueidislock.NewLocker(lockerOption(server.Addr(), ttl))
		if err != nil {
			return err
		}
		defer locker.Close()
		return withRueidislock(t.Context(), locker, "order", wait, work)
	}
	waiter := make(chan error, 1)
	require.NoError(t, withLock(func(context.Context) error {
		go func() { waiter <- withLock(func(context.Context) error { return nil }) }()
		time.Sleep(300 * time.Millisecond)
		require.Empty(t, waiter, "the lock is held")
		return nil
	}))
	require.NoError(t, <-waiter)
}
