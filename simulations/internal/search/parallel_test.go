package search

import (
	"runtime"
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
