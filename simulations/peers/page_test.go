package peers

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/i18n"
)

func readBlock(t *testing.T, file, name string) string {
	document, err := os.ReadFile(documents + file)
	require.NoError(t, err)
	_, text, _, found := cutBlock(string(document), name)
	require.True(t, found, "%s has no block %q", file, name)
	return text
}

func saveBlocks(t *testing.T) {
	for _, b := range blocks() {
		require.NoError(t, Save(page, b.name, b.write))
	}
}

// What does not depend on a run is up to date, in both languages. The flag -save updates it.
func TestPage(t *testing.T) {
	if *save {
		saveBlocks(t)
	}
	defer i18n.Use("")
	for language, file := range map[string]string{"en": page + ".md", "zh": page + ".zh-CN.md"} {
		i18n.Use(language)
		for _, b := range blocks() {
			require.Equal(t, b.write(), readBlock(t, file, b.name), "in simulations/peers, go test -run TestPage . -save updates %s", file)
		}
	}
}

func TestTable(t *testing.T) {
	table := Table{Names: []string{"lock", "ms"}, Headings: []string{"ms"}, Rows: [][]string{{"stage1", "9"}, {}, {"stage2", "10"}}, Figures: true}
	require.Equal(t, "        ms\nstage1   9\n\nstage2  10\n", table.String())
	require.Equal(t, "| lock | ms |\n|---|--:|\n| stage1 | 9 |\n| stage2 | 10 |\n", table.Markdown())
}

func TestTableWithCellsOfSeveralLines(t *testing.T) {
	table := Table{Names: []string{"race", "a b c", "d"}, Headings: []string{"a|b|c", "d"}, Rows: [][]string{{"x", "not|run", "holds"}}}
	require.Equal(t, "  a   d\n  b\n  c\nx not holds\n  run\n", table.String())
	require.Equal(t, "| race | a b c | d |\n|---|---|---|\n| x | not run | holds |\n", table.Markdown())
}
