package trace

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// If two goroutines of a process are about to run scripts, a schedule numbers them in the order of the scripts' hashes. So even
// a new comment in a script can change what a saved schedule means.
func TestScriptsKeepTheOrderOfSavedSchedules(t *testing.T) {
	for _, lock := range [][]string{
		{"stage5_renewal/extend.lua", "stage4_blocking/unlock.lua", "stage4_blocking/lock.lua"},
		{"stage5_renewal/extend.lua", "simulations/beyond/fenced/lock.lua", "stage4_blocking/unlock.lua"},
		{"stage5_renewal/extend.lua", "simulations/beyond/quorum/lock.lua", "simulations/beyond/quorum/unlock.lua"},
	} {
		var byHash []string
		for _, hash := range slices.Sorted(maps.Keys(labScripts)) {
			if file := labScripts[hash].file; slices.Contains(lock, file) {
				byHash = append(byHash, file)
			}
		}
		require.Equal(t, lock, byHash, "reword a comment in the changed script until the order is the same again")
	}
}
