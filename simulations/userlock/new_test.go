package userlock

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/explorer"
	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/verdict"
)

// New loads a script, and fails if it cannot: in races, explorations, the contract and each sample, a simulated Redis
// answers.
func TestNewLoadsAScript(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
	dir := writeFolder(t, map[string]string{"lock.go": strings.Replace(lockWithToken("\"crypto/rand\"", "rand.Text()"), "return &Lock{",
		"if err := client.ScriptLoad(context.Background(), \"return 1\").Err(); err != nil {\n\t\tpanic(err)\n\t}\n\treturn &Lock{", 1)})
	lock := Lock{Folder: dir, Bounds: explorer.Bounds{Expiries: noExpiry}}
	judged, err := lock.Run(t.Context(), root, nil)
	require.NoError(t, err)
	c := judged.Conclude(lock)
	require.Empty(t, c.Crash)
	require.Equal(t, verdict.Holds, c.Verdict, c.Reason)
	for _, f := range c.Rules {
		require.NotContains(t, f.Message, "panic", f.RuleName)
	}
}
