package docgen

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func readDocument(t *testing.T, path string) string {
	text, err := os.ReadFile(filepath.Join("../..", path))
	require.NoError(t, err)
	return string(text)
}

// The README has the only index of the pages.
func TestReadmeLinksToEveryPage(t *testing.T) {
	pages, err := filepath.Glob("../docs/*.md")
	require.NoError(t, err)
	require.NotEmpty(t, pages)
	english, translated := readDocument(t, "README.md"), readDocument(t, "README.zh-CN.md")
	for _, page := range pages {
		index := english
		if strings.HasSuffix(page, chinese) {
			index = translated
		}
		link := "(simulations/docs/" + filepath.Base(page) + ")"
		require.True(t, strings.Contains(index, link), "the README has no link %s", link)
	}
}
