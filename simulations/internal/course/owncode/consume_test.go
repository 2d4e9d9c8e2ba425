package owncode

import (
	"context"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/locktest"
	renewal "redislocklab/stage5_renewal"
)

// consume acknowledges m once it is handled. Otherwise, m is redelivered.
func consume(ctx context.Context, client *redis.Client, m *message) error {
	err := renewal.WithLock(ctx, client, m.ID, 10*time.Second, 0, m.Handle)
	if err != nil { // even ErrNotAcquired, since the holder may crash
		return err
	}
	return m.Ack(ctx)
}

// message is a fake of a message in a queue.
type message struct {
	ID                    string
	handled, acknowledged bool
}

func (m *message) Handle(ctx context.Context) error {
	return locktest.Call(ctx, "handle the message", func() error { m.handled = true; return nil }, nil)
}

func (m *message) Ack(ctx context.Context) error {
	return locktest.Call(ctx, "acknowledge it", func() error { m.acknowledged = true; return nil }, nil)
}

func TestNoMessageIsLost(t *testing.T) {
	locktest.Explore(t, func(run *locktest.Run) {
		m, succeeded := &message{ID: "mail-7"}, false
		for range 2 { // the queue delivers it twice
			run.Process(func(ctx context.Context, client *redis.Client) {
				if consume(ctx, client, m) == nil {
					succeeded = true
				}
			})
		}
		run.Wait()
		require.False(run, m.acknowledged && !m.handled, "the message is lost")
		require.False(run, succeeded && !m.acknowledged, "nil means done")
	}, locktest.MaxPause(time.Second), locktest.Faults(1, locktest.Crash, locktest.FailedCall))
}
