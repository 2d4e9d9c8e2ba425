package fenced_test

import (
	"runtime"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond/fenced"
)

func TestStoreRefusesOlderTokens(t *testing.T) {
	var store fenced.Store
	var written []int64
	write := func(token int64) error {
		return store.Write(token, func() { written = append(written, token) })
	}
	require.ErrorIs(t, write(0), fenced.ErrStale, "0 is the token of a process without the lock")
	require.NoError(t, write(33))
	require.NoError(t, write(34))
	require.ErrorIs(t, write(33), fenced.ErrStale)
	require.NoError(t, write(34), "a holder may write more than once")
	require.NoError(t, write(40))
	require.Equal(t, []int64{33, 34, 34, 40}, written)
}

// Comparing and writing are one atomic step: with concurrent writers, the accepted tokens only grow.
func TestStoreIsAtomic(t *testing.T) {
	var store fenced.Store
	var written []int64
	var writers sync.WaitGroup
	for token := range int64(101) {
		writers.Go(func() {
			_ = store.Write(token, func() { written = append(written, token) })
		})
	}
	writers.Wait()
	require.IsIncreasing(t, written)
	require.Contains(t, written, int64(100))
}

func TestReadRegistersTheToken(t *testing.T) {
	var store fenced.Store
	accepted := func() {}
	refused := func() { t.Error("the store ran an operation with a stale token") }

	require.ErrorIs(t, store.Read(0, refused), fenced.ErrStale, "0 is the token of a process without the lock")
	require.NoError(t, store.Read(2, accepted))
	require.ErrorIs(t, store.Read(1, refused), fenced.ErrStale)
	require.ErrorIs(t, store.Write(1, refused), fenced.ErrStale)
	require.NoError(t, store.Read(2, accepted), "a holder may read more than once")
	require.NoError(t, store.Write(3, accepted))
	require.ErrorIs(t, store.Read(2, refused), fenced.ErrStale)
}

func TestConcurrentHoldersLoseNoUpdate(t *testing.T) {
	var store fenced.Store
	var counter, writes int
	var holders sync.WaitGroup
	for token := range int64(101) {
		holders.Go(func() {
			var seen int
			if err := store.Read(token, func() { seen = counter }); err != nil {
				return
			}
			runtime.Gosched()
			_ = store.Write(token, func() {
				counter = seen + 1
				writes++
			})
		})
	}
	holders.Wait()
	require.Positive(t, writes)
	require.Equal(t, writes, counter)
}
