package docgen

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
)

// A cell that is no verdict must not become one in the README.
func TestSavedVerdictsAreComplete(t *testing.T) {
	table := "mark\n| race | other | mine |\n|---|---|---|\n"
	for _, race := range simulations.Scenarios() {
		table += "| " + race.Name + " | " + holds + " | " + broken + " |\n"
	}
	g := &Generator{T: t, Root: t.TempDir()}
	read := func(page, column string) (map[string]string, error) {
		require.NoError(t, os.WriteFile(filepath.Join(g.Root, "page.md"), []byte(page), 0o600))
		return g.savedVerdicts("page.md", "mark\n", column)
	}
	verdicts, err := read(table, "mine")
	require.NoError(t, err)
	require.Equal(t, broken, verdicts["gc-pause"])
	_, err = read(table, "renamed")
	require.Error(t, err)
	_, err = read(strings.Replace(table, broken, "not run", 1), "mine")
	require.Error(t, err)
}
