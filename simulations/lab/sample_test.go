package lab

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestExploreRandomSchedules(t *testing.T) {
	text := newLab(t).run(exitStatus(1), "explore", "1", "", "", "", "1ns")
	require.Contains(t, text, "BROKEN  owner-only")
	require.Contains(t, text, "make replay STAGE=1 SCHEDULE=")

	text = newLab(t).run(nil, "explore", "5", "", "", "1", "1ns")
	require.Contains(t, text, "64 runs")
	require.Contains(t, text, "faults: 1")
	require.NotContains(t, text, "holds")
}
