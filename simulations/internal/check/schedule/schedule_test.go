package schedule

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/faults"
)

func TestSplit(t *testing.T) {
	require.Equal(t, []string{"A", "B2", "Cc", "D12s", "t", "t2", "f", "f3"}, Split("AB2CcD12stt2ff3"+RetrySuffix))
	require.Equal(t, []string{"A", "t"}, Split("E A?tc"))
	require.Empty(t, Split(""))
}

func TestParseStepReadsWhatStepWrites(t *testing.T) {
	for _, f := range append(faults.List{{ID: faults.None}}, faults.InApplications...) {
		for want := range 12 {
			step := Step("C", want) + f.Letter
			process, nth, fault := ParseStep(step)
			require.Equal(t, []any{2, want, f.ID}, []any{process, nth, fault}, step)
			require.Equal(t, f.ID != faults.None, HasFault(step), step)
		}
	}
	require.False(t, HasFault(Tick))
	require.False(t, HasFault(Failover))
}

func TestEachLetterHasOneMeaning(t *testing.T) {
	letters := allFaultLetters + variantLetters + Tick + Deadline + Hold + Wait + Failover + Arrival
	for _, f := range faults.InApplications {
		require.Regexp(t, `^[a-z]$`, f.Letter)
		require.Equal(t, 1, strings.Count(letters, f.Letter), f.Letter)
		require.NotContains(t, "abd", f.Letter, "the game reads it as a process")
	}
}

func TestVariantIsNoFault(t *testing.T) {
	for _, letter := range strings.Split(variantLetters, "") {
		step := "B2" + letter
		process, nth, fault := ParseStep(step)
		require.Equal(t, []any{1, 1, faults.None}, []any{process, nth, fault}, step)
		require.Equal(t, []string{step, "d2"}, Split(step+"d2"))
		require.False(t, Disturbed(step))
	}
	for _, step := range []string{"Ac", Tick, Deadline, Hold, Wait, Failover} {
		require.True(t, Disturbed("A"+step), step)
	}
}

func TestAbbreviateCountsCharacters(t *testing.T) {
	longest := strings.Repeat("锁", 40)
	require.Equal(t, longest, Abbreviate(longest))
	require.Equal(t, longest+"…", Abbreviate(longest+"A"))
}
