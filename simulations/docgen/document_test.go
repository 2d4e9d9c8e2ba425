package docgen

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Text without markers is never checked again, so a document must not lose them.
func TestDocumentsHaveTheirBlocks(t *testing.T) {
	want := map[string]string{
		"Makefile":                            "make-help make-rules",
		"README.md":                           "side-by-side stage-comparison shop-table stage-verdicts",
		"simulations/docs/reading-a-run.md":   "timeline",
		"simulations/docs/exercises.md":       "exercise",
		"simulations/docs/judge-your-lock.md": "judge file file",
		"simulations/docs/articles.md":        "article-verdicts costs",
		"simulations/docs/explorer.md":        "exploration-table exploration",
		"simulations/docs/races.md":           "races promises",
		"simulations/docs/game.md":            "play",
		"simulations/docs/architecture.md":    "package-table package-graph",
		"simulations/docs/commands.md":        "commands without-make",
		"simulations/docs/fencing.md":         "race exploration-summary race",
		"simulations/docs/quorum.md":          "race race beyond-verdicts",
		"simulations/docs/delex.md":           "diff exploration-summary diff",
		"stage1_setnx/README.md":              "race code race race exploration-summary broken-races",
		"stage2_owner_token/README.md":        "race diff diff race exploration-summary broken-races",
		"stage3_lua/README.md":                "race code code diff race exploration-summary broken-races",
		"stage4_blocking/README.md":           "race code race code code race code race race race code exploration-summary broken-races",
		"stage5_renewal/README.md":            "race code race code race code code exploration-summary broken-races",
	}
	for path, blocks := range want {
		text, err := os.ReadFile(filepath.Join("../..", path))
		require.NoError(t, err)
		format := formatOf(path)
		var found []string
		for _, parts := range format.block.FindAllStringSubmatch(string(text), -1) {
			found = append(found, strings.Fields(parts[2])[0])
		}
		require.Equal(t, blocks, strings.Join(found, " "), path)
	}
}
