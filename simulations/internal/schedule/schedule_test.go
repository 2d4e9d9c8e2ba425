package schedule

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/sim"
)

func TestSplit(t *testing.T) {
	require.Equal(t, []string{"A", "B2", "Cc", "D12s", "t", "t2", "f", "f3"}, Split("AB2CcD12stt2ff3"+RetrySuffix))
	require.Equal(t, []string{"A", "t"}, Split("E A?tc"))
	require.Empty(t, Split(""))
}

func TestParseStepReadsWhatStepWrites(t *testing.T) {
	for _, f := range append([]FaultStep{{Fault: sim.NoFault}}, Faults...) {
		for want := range 12 {
			step := Step("C", want) + f.Letter
			process, nth, fault := ParseStep(step)
			require.Equal(t, []any{2, want, f.Fault}, []any{process, nth, fault}, step)
			require.Equal(t, f.Fault != sim.NoFault, HasFault(step), step)
		}
	}
	require.False(t, HasFault(Tick))
	require.False(t, HasFault(Failover))
}

func TestAbbreviateCountsCharacters(t *testing.T) {
	longest := strings.Repeat("锁", 40)
	require.Equal(t, longest, Abbreviate(longest))
	require.Equal(t, longest+"…", Abbreviate(longest+"A"))
}
