package locktest

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/golden"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/printable"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/internal/ui/markdown"
)

func requireFits(t *testing.T, columns int, text string) {
	t.Helper()
	for line := range strings.SplitSeq(text, "\n") {
		require.LessOrEqual(t, drawing.Width(line), columns, line)
	}
}

func TestSummaryFitsTheLog(t *testing.T) {
	t.Cleanup(func() { i18n.Use("") })
	c := conclusion.Conclusion{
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

// Each command or path moves across the end of the line, and the prose around it must still wrap.
func TestChineseCommandsAndPathsStayOnOneLine(t *testing.T) {
	for _, code := range []string{
		"`make -C ../学习资料/lab judge PROGRAM='go run 订单服务'`",
		"../学习资料/分布式锁/program.go", `D:\学习资料\分布式锁`, "分布式锁.go:52",
		printable.ProtectPath("../my projects/lab/program.go"), printable.ProtectPath("../资料（新）/实验"), printable.ProtectPath("订单服务"),
	} {
		for length := range logColumns / 2 {
			sentence := strings.Repeat("字", length) + "：" + code + "，" + strings.Repeat("字", logColumns)
			for columns, text := range map[int]string{logColumns: listItem(sentence), firstLineColumns: notJudged(sentence)} {
				requireFits(t, columns, text)
				require.Contains(t, text, strings.Trim(code, "`"))
				require.NotContains(t, text, string(printable.Joiner))
			}
		}
	}
}

func TestACommandWiderThanTheLogStaysWhole(t *testing.T) {
	const command = "make -C ../学习资料/分布式锁实验/redislocklab judge PROGRAM='go run ../我的项目/订单服务/adapter'"
	require.Equal(t, "not judged: run\n"+command+"\ninstead", notJudged("run `"+command+"` instead"))
}

func TestProtectedTextKeepsItsWidth(t *testing.T) {
	require.Equal(t, "cd 目录 a/锁\nb", fill(12, "`cd 目录` a/锁 b"))
}

func TestListItemKeepsTheLinesOfAReport(t *testing.T) {
	frame := "lock.(*Lock).watch(*a, *b)" + strings.Repeat(" long", 30)
	report := markdown.Fence("", "WARNING: DATA RACE\n  "+frame+"\n")
	require.Equal(t, "- A report:\n\n  WARNING: DATA RACE\n    "+frame, listItem("A report:\n\n"+report))
}
