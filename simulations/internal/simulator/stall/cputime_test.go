package stall_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/stall"
)

func TestComputingTakesCPUTime(t *testing.T) {
	start := stall.CPUTime()
	sum := 0
	for i := 0; stall.CPUTime() == start; i++ {
		sum += i
	}
	require.Greater(t, stall.CPUTime(), start, "%d", sum)
}
