package commands

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// With --dry-run, make runs no recipe even if it accepts a line.
func TestMakeSuggestsWhereANumberBelongs(t *testing.T) {
	lines := map[string]string{
		"hint2 3": `"make hint2 N=3"?`, "hint 12 3": `"make hint12 N=3"?`, "stage 1 LAB_LANG=zh": `你想输入的是 "make stage1" 吗`,
		"exercise2 3": "needs its name", "hint2 3 4": "needs its name", "hint2 secret": "needs its name", "play 2": "needs its name",
	}
	for _, c := range table {
		if name, isNumbered := strings.CutSuffix(c.Target, "%"); isNumbered {
			lines[name+" 10"] = `Did you mean "make ` + name + `10"?`
		}
	}
	for line, want := range lines {
		output, messages, ok := typeMake(t, append(strings.Fields(line), "--dry-run")...)
		require.False(t, ok, line)
		require.Empty(t, output, line)
		require.Contains(t, messages, want, line)
		require.NotContains(t, messages, "secret", line)
	}
	_, messages, ok := typeMake(t, "hint2", "exercise2", "--dry-run")
	require.True(t, ok, messages)
}
