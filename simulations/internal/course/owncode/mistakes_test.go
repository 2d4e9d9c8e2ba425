package owncode

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

// mistakes are those that the lesson warns of. In each file, wrong replaces right, and the test must then fail.
var mistakes = []struct{ file, right, wrong, test string }{
	{"transfer_test.go", "first, second := min(from, to), max(from, to)", "first, second := from, to", "TestOppositeTransfers"},
	{"consume_test.go", "if err != nil {", "if err != nil && err != renewal.ErrNotAcquired {", "TestNoMessageIsLost"},
	{"refresh_test.go", "return s.Spend(ctx, token)", "err := s.Spend(ctx, token); s.claimed = err == nil; return err", "TestTokenIsSpentAtMostOnce"},
}

func TestMistakesAreFound(t *testing.T) {
	testlevel.Long(t)
	output := runWithMistakes(t)
	for _, m := range mistakes {
		require.Regexp(t, `--- FAIL: `+m.test+` .*\n.*a run fails`, output)
	}

	_, failure, _ := strings.Cut(output, "--- FAIL: TestOppositeTransfers")
	failure, _, _ = strings.Cut(failure, "Repeat this run")
	require.NotContains(t, failure, "cluster.go", "the release after giving up has the line of the user")
}

func runWithMistakes(t *testing.T) string {
	folder, replaced, tests := t.TempDir(), map[string]string{}, []string(nil)
	for _, m := range mistakes {
		source, err := os.ReadFile(m.file)
		require.NoError(t, err)
		require.Equal(t, 1, strings.Count(string(source), m.right), m.file)
		replaced[m.file] = filepath.Join(folder, m.file)
		require.NoError(t, os.WriteFile(replaced[m.file], []byte(strings.Replace(string(source), m.right, m.wrong, 1)), 0o644))
		tests = append(tests, m.test)
	}
	overlay, err := json.Marshal(map[string]any{"Replace": replaced})
	require.NoError(t, err)
	path := filepath.Join(folder, "overlay.json")
	require.NoError(t, os.WriteFile(path, overlay, 0o644))

	command := exec.Command("go", "test", "-vet=off", "-overlay", path, "-run", strings.Join(tests, "|"))
	command.Env = append(os.Environ(), "LAB_LANG=")
	output, err := command.CombinedOutput()
	require.Error(t, err, "%s", output)
	return string(output)
}
