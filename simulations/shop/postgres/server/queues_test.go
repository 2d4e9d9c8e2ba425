package main

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestQueuesLimitEachEventAndForgetIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		qs := queues{byEvent: map[int64]*queue{}}
		running, finish := make(chan int64, 100), make(chan struct{})
		enter := func(ctx context.Context, event int64) error {
			_, err := qs.inTurn(ctx, event, func() (int, error) {
				running <- event
				<-finish
				return 0, nil
			})
			return err
		}
		const events, orders = 3, perEvent + 5
		for i := range int64(events * orders) {
			go func() { assert.NoError(t, enter(t.Context(), i%events)) }()
		}
		synctest.Wait()
		require.Len(t, running, events*perEvent)

		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		require.ErrorIs(t, enter(ctx, 1), context.DeadlineExceeded)

		close(finish)
		synctest.Wait()
		require.Len(t, running, events*orders)
		require.Empty(t, qs.byEvent)
	})
}
