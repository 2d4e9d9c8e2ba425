package peers

import (
	"os"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/i18n"
)

// Save is assignable to both of its released signatures.
var (
	_ func(string, string, string) error        = Save
	_ func(string, string, func() string) error = Save
)

func TestSaveAcceptsAStringOrAFunction(t *testing.T) {
	document := func(text string) string { return "before\n<!-- measured costs -->\n" + text + "<!-- end -->\nafter\n" }
	old := &fstest.MapFile{Data: []byte(document("old\n"))}
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, fstest.MapFS{"peers/README.md": old, "docs/page.md": old, "docs/page.zh-CN.md": old}))
	t.Chdir(dir + "/peers")

	require.NoError(t, Save("README.md", "costs", "new\n"))
	require.NoError(t, Save("page", "costs", i18n.Language))
	require.ErrorContains(t, Save("README.md", "missing", "new\n"), "has no block")
	for path, want := range map[string]string{
		"README.md":             "```text\nnew\n```\n",
		"../docs/page.md":       "en",
		"../docs/page.zh-CN.md": "zh",
	} {
		got, err := os.ReadFile(path)
		require.NoError(t, err)
		require.Equal(t, document(want), string(got), path)
	}
}
