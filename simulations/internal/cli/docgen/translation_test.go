package docgen

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
)

func TestASectionInOneLanguageOnly(t *testing.T) {
	g := &Generator{T: t, Root: t.TempDir()}
	write := func(name, text string) {
		require.NoError(t, os.WriteFile(filepath.Join(g.Root, name), []byte(text), 0o600))
	}
	write("README.md", "# Locks\n\n## Costs\n\n<!-- measured costs -->\n1\n<!-- end -->\n")
	write("README.zh-CN.md", "# 锁\n\n## 代价\n\n<!-- measured costs -->\n1\n<!-- end -->\n")
	require.NoError(t, g.compareTranslations())
	require.NoError(t, g.Check())

	for _, english := range []string{
		"# Locks\n\n## Costs\n\n<!-- measured costs -->\n1\n<!-- end -->\n\n## More\n",
		"# Locks\n\n### Costs\n\n<!-- measured costs -->\n1\n<!-- end -->\n",
		"# Locks\n\n<!-- measured costs -->\n1\n<!-- end -->\n",
		"# Locks\n\n## Costs\n",
	} {
		write("README.md", english)
		require.ErrorContains(t, g.Check(), "where the English page has", english)
	}
}

// The language of a generated block is that of its document, and not that of the terminal.
func TestBlocksHaveTheLanguageOfTheirDocument(t *testing.T) {
	t.Cleanup(func() { i18n.Use("") })
	for _, terminal := range []string{"en", "zh"} {
		i18n.Use(terminal)
		g := &Generator{T: t, Root: t.TempDir(), Blocks: map[string]Block{
			"mark": {Write: func([]string) (string, error) { return verdict.Holds.Word() + "\n", nil }},
		}}
		for name, want := range map[string]string{"README.md": "holds\n", "README.zh-CN.md": "通过\n"} {
			require.NoError(t, os.WriteFile(filepath.Join(g.Root, "README.md"), []byte("<!-- begin mark -->\n<!-- end -->\n"), 0o600))
			require.NoError(t, os.WriteFile(filepath.Join(g.Root, "README.zh-CN.md"), []byte("<!-- begin mark -->\n<!-- end -->\n"), 0o600))
			require.NoError(t, g.Update())
			text, err := os.ReadFile(filepath.Join(g.Root, name))
			require.NoError(t, err)
			require.Equal(t, "<!-- begin mark -->\n"+want+"<!-- end -->\n", string(text), name)
		}
		require.Equal(t, terminal, i18n.Language())
	}
}
