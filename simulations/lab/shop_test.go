package lab

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond"
	"redislocklab/simulations/drawing"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/markdown"
)

func TestStage0(t *testing.T) {
	defer i18n.Use("")
	for language, damage := range map[string]string{"": "2 tickets sold, but there was only 1", "zh": "超卖：卖出 2 张票"} {
		lab := newLab(t)
		lab.Language = language
		text := lab.run(nil, "lesson", "0")
		require.Equal(t, 1, strings.Count(text, damage), "only the run without a lock in Redis")
		require.True(t, strings.HasSuffix(strings.TrimSpace(text), "make stage1"))
	}
}

func TestShopLessonAsksBeforeItAnswers(t *testing.T) {
	lab := newLab(t)
	first, found := strings.CutSuffix(lab.run(nil, "shop"), lab.run(nil, "shop", "SHOW=change"))
	require.True(t, found)
	require.Contains(t, first, "2 tickets sold")
	require.Contains(t, first, "make exercise9")
	require.Regexp(t, `(?m)^ +14  `, first)
	require.NotContains(t, first, "DecrementStock")
}

func TestShopShowsOneCell(t *testing.T) {
	lab := newLab(t)
	require.Regexp(t, `(?s)BROKEN.*lock:\{stock\} expires.*2 tickets sold.*up to 1 expiry`, lab.run(nil, "shop", "stage3", "pause"))
	require.Regexp(t, `(?s)holds.*crashes.*up to 1 fault \(crash\)`, lab.run(nil, "shop", "update", "crash"))
	require.Regexp(t, `(?s)BROKEN.*commit -> delayed.*released.*2 tickets sold.*connection breaks`, lab.run(nil, "shop", "stage3", "commit"))
	require.Regexp(t, `(?s)BROKEN.*resent.*go-redis.*up to 1 fault`, lab.run(nil, "shop", "script", "pause"))
	require.ErrorContains(t, lab.Run([]string{"shop", "stage3"}, false), "CASE must be one of: simultaneous,")
	require.ErrorContains(t, lab.Run([]string{"shop", "x", "pause"}, false), "HANDLER must be one of: no-lock,")
}

// make docs-check ensures that the pages have the current table.
func TestShopTableFitsATerminal(t *testing.T) {
	for _, page := range []string{"README.md", "README.zh-CN.md"} {
		text, err := os.ReadFile(filepath.Join("..", "shop", page))
		require.NoError(t, err)
		table := regexp.MustCompile(`(?m)^\| HANDLER.*\n(\|.*\n)+`).Find(text)
		require.NotEmpty(t, table, page)
		for line := range strings.Lines(markdown.Render(string(table), false)) {
			require.LessOrEqual(t, drawing.Width(strings.TrimRight(line, "\n")), markdown.Width, line)
		}
	}
}

// Readers type these names, so no package may add a translation for one of them.
func TestNamesOfRacesAreNotTranslated(t *testing.T) {
	for _, race := range beyond.Rows() {
		require.NotContains(t, i18n.Catalogue(), race.Name)
	}
}
