package cputime_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/cputime"
)

func TestComputingTakesCPUTime(t *testing.T) {
	start := cputime.Used()
	sum := 0
	for i := 0; cputime.Used() == start; i++ {
		sum += i
	}
	require.Greater(t, cputime.Used(), start, "%d", sum)
}
