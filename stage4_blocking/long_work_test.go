package blocking_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	blocking "redislocklab/stage4_blocking"
)

// buildReport has a bug: work can take longer than the lease.
func buildReport(
	ctx context.Context, client *redis.Client, work func(),
) (err error) {
	lock := blocking.New(client, "report")
	waitCtx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	if err := lock.Lock(waitCtx, 10*time.Second); err != nil {
		return err
	}
	defer func() {
		err = errors.Join(err, lock.Unlock(context.WithoutCancel(ctx)))
	}()
	work()
	return nil
}

// Lesson 5 begins with this problem.
func TestLongWorkOverlapsWithTheNextHolder(t *testing.T) {
	server := miniredis.RunT(t)
	client := redis.NewClient(&redis.Options{Addr: server.Addr()})
	defer client.Close()

	overlapped := false
	err := buildReport(t.Context(), client, func() {
		server.FastForward(11 * time.Second)
		require.NoError(t, buildReport(t.Context(), client, func() { overlapped = true }))
	})
	require.True(t, overlapped)
	require.ErrorIs(t, err, blocking.ErrNotHeld, "the first holder learns it only afterwards")
}
