package search

import (
	"runtime"
	"runtime/debug"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestInParallel(t *testing.T) {
	for _, workers := range []int{1, 3, 20} {
		calls := make([]int, 10)
		require.True(t, InParallel(workers, len(calls), func(i int) { calls[i]++ }))
		require.Equal(t, slices.Repeat([]int{1}, 10), calls)
		require.False(t, InParallel(workers, 10, func(i int) {
			if i == 4 {
				runtime.Goexit()
			}
		}))
	}
}

func TestLastSearchRestoresTheCollector(t *testing.T) {
	defer debug.SetGCPercent(debug.SetGCPercent(123))
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(-1))
	for _, limit := range []int64{smallHeap / 2, 2 * smallHeap} {
		debug.SetMemoryLimit(limit)
		endFirst, endSecond := TuneMemory(), TuneMemory()
		endFirst()
		require.Equal(t, min(limit, smallHeap), debug.SetMemoryLimit(-1))
		endSecond()
		require.Equal(t, limit, debug.SetMemoryLimit(-1))
		require.Equal(t, 123, debug.SetGCPercent(123))
	}
}

func TestManyStatesLiftTheLimit(t *testing.T) {
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(2 * smallHeap))
	defer TuneMemory()()
	AllowStates(manyStates)
	require.EqualValues(t, smallHeap, debug.SetMemoryLimit(-1))
	AllowStates(manyStates + 1)
	require.EqualValues(t, 2*smallHeap, debug.SetMemoryLimit(-1))
}
