package locktest

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/internal/golden"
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
	c := userlock.Conclusion{
		Verdict:     verdict.Holds,
		Tested:      []string{"A short sentence.", strings.Repeat("a word ", 20)},
		NotTested:   []string{"A reason with two lines:\nlock.(*Lock).watch(*a) and lock.New[int](0x1)."},
		Assumptions: []string{strings.Repeat("文字，", 20)},
	}
	for _, language := range []string{"en", "zh"} {
		i18n.Use(language)
		text := summary(c)
		requireFits(t, logColumns, text)
		golden.Require(t, "summary."+language, text+"\n")
	}
}

// The command moves across the end of the line.
func TestACommandStaysOnOneLine(t *testing.T) {
	const command = "make stage4 SHOW=more"
	for length := range 2 * logColumns {
		for _, before := range []string{strings.Repeat("a ", length), strings.Repeat("字", length)} {
			sentence := before + "`" + command + "`"
			for columns, text := range map[int]string{logColumns: listItem(sentence), firstLineColumns: notJudged(sentence)} {
				requireFits(t, columns, text)
				require.True(t, strings.HasSuffix(text, command), text)
			}
		}
	}
}

func TestListItemKeepsTheLinesOfAReport(t *testing.T) {
	frame := "lock.(*Lock).watch(*a, *b)" + strings.Repeat(" long", 30)
	report := markdown.Fence("", "WARNING: DATA RACE\n  "+frame+"\n")
	require.Equal(t, "- A report:\n\n  WARNING: DATA RACE\n    "+frame, listItem("A report:\n\n"+report))
}
