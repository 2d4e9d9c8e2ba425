package locktest

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/markdown"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
)

func requireFits(t *testing.T, columns int, text string) {
	t.Helper()
	for line := range strings.SplitSeq(text, "\n") {
		require.LessOrEqual(t, drawing.Width(line), columns, line)
	}
}

func TestSummaryFitsTheLog(t *testing.T) {
	t.Cleanup(func() { i18n.Use("") })
	long := []string{strings.Repeat("a word ", 30), strings.Repeat("文字，", 30)}
	c := userlock.Conclusion{Verdict: verdict.Holds, Tested: long, NotTested: long, Assumptions: long}
	for _, language := range []string{"en", "zh"} {
		i18n.Use(language)
		text := summary(c)
		requireFits(t, logColumns, text)
		require.Equal(t, 90, strings.Count(text, "word"), text)
		require.Equal(t, 90, strings.Count(text, "字"), text)
		require.Contains(t, text, "make stage5")
	}
}

func TestListItemKeepsACommandOnOneLine(t *testing.T) {
	const command = "make stage4 SHOW=more"
	for length := range 2 * logColumns { // moves the command across the end of the line
		for _, before := range []string{strings.Repeat("a ", length), strings.Repeat("字", length)} {
			item := listItem(before + "`" + command + "`")
			requireFits(t, logColumns, item)
			require.True(t, strings.HasSuffix(item, command), item)
		}
	}
}

func TestListItemKeepsTheLinesOfAReport(t *testing.T) {
	frame := "lock.(*Lock).watch(*a, *b)" + strings.Repeat(" long", 30)
	report := markdown.Fence("", "WARNING: DATA RACE\n  "+frame+"\n")
	require.Equal(t, "- A report:\n\n  WARNING: DATA RACE\n    "+frame, listItem("A report:\n\n"+report))
}
