package report_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/shopcheck"
	"redislocklab/simulations/report"
)

func findCell(t *testing.T, handler, situation string) ([]shopcheck.Handler, shopcheck.Situation) {
	h, err := shopcheck.FindHandler(handler)
	require.NoError(t, err)
	s, err := shopcheck.FindSituation(situation)
	require.NoError(t, err)
	return []shopcheck.Handler{h}, s
}

// content returns the HTML of a page, without its style and its script.
func content(t *testing.T, page report.Page) string {
	var text strings.Builder
	require.NoError(t, page.Write(&text))
	_, body, _ := strings.Cut(text.String(), "<body>")
	body, _, _ = strings.Cut(body, "<script>")
	return body
}

func TestShopCell(t *testing.T) {
	defer i18n.Use("")
	for _, test := range []struct {
		language, handler, situation string
		want                         []string
	}{
		{"en", "stage3", "slow", []string{
			`href="#case=slow&amp;handler=stage3">twice`, "make shop HANDLER=stage3 CASE=slow",
			"func SellWithLock(", "func Sell(", "A: SET lock:{stock} NX PX 10s", "B: commit → stock 0, sold 1",
			"× 2 tickets sold, but there was only 1",
		}},
		{"en", "mutex", "slow", []string{"mu.Lock()", `data-calls="Sell"`}},
		{"en", "script", "failover", []string{"DECR", "Redis loses its last write"}},
		{"en", "script", "pause", []string{`handler=script">unsold`, "up to 1 fault"}},
		{"en", "update", "failover", []string{`handler=update">–`}},
		{"en", "update", "pause", []string{">holds</a>", "right in all 6 runs", "up to 1 expiry, no fault, up to 2 preemptions"}},
		{"zh", "update", "pause", []string{"长时间暂停（条件更新）", "全部 6 次运行", "最多 2 次抢占", "数据库"}},
		{"zh", "script", "failover", []string{"Redis 丢失最后一次写入", "× 超卖"}},
	} {
		i18n.Use(test.language)
		handlers, situation := findCell(t, test.handler, test.situation)
		text := content(t, report.ShopPage(t, handlers, situation))
		for _, want := range test.want {
			require.Contains(t, text, want)
		}
		require.NotContains(t, text, "SellWithWatchdog", "no handler calls it")
	}
}

func TestShopCellWithoutVerdictHasAReason(t *testing.T) {
	handlers, situation := findCell(t, "update", "crash")
	situation.Bounds.MaxSteps = 1
	text := content(t, report.ShopPage(t, handlers, situation))
	require.Contains(t, text, "not judged: the handler has too many interleavings")
	require.NotContains(t, text, "case=crash")
}

func TestShopWithoutSourceCodeShowsTheSteps(t *testing.T) {
	handlers, situation := findCell(t, "no-lock", "slow")
	handlers[0].Source = "missing/shop.go:Sell"
	text := content(t, report.ShopPage(t, handlers, situation))
	require.Contains(t, text, "read the stock → 1")
	require.NotContains(t, text, "<figure")
}

func TestPageOfALockHasNoShop(t *testing.T) {
	highlight := report.Highlight{Runs: []report.Run{{What: "a race"}}}
	require.NotContains(t, content(t, report.Page{Title: "my lock", Highlights: []report.Highlight{highlight}}), "shop")
}
