package search

import (
	"runtime/debug"
	"testing"

	"github.com/stretchr/testify/require"
)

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
