package report_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/shopcheck"
	"redislocklab/simulations/internal/cli/report"
	"redislocklab/simulations/internal/support/i18n"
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
		{"en", "update", "failover", []string{"<td>–"}},
		{"en", "update", "pause", []string{">holds</a>", "correct in all 6 runs", "up to 1 expiry, no fault, up to 2 preemptions"}},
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

const shopPause = "case=pause&handler=stage3"

var shopCells = len(shopcheck.Handlers()) * len(shopcheck.Situations())

// shopView is what the page shows at a step of the shop.
type shopView struct {
	Status, Outcome string
	Actor, Source   string // of the current step
	Marked, Colour  string // the current line, such as "shop.go:27", and its process
	InHandler       string // the code that is marked in the handler
}

const readShopView = `(() => {
	const run = document.querySelector('.run:not([hidden])'), { cells } = run.querySelector('[aria-current]');
	const line = run.querySelector('.source .current');
	return {
		status: document.getElementById('status').textContent,
		outcome: run.querySelector('.outcome').innerText,
		actor: cells[2].textContent,
		source: cells[4].textContent.trim(),
		marked: line && line.closest('figure').textContent.split(',')[0] + ':' + line.value,
		colour: line?.classList[1],
		inHandler: run.querySelector('figure:first-child :is(.current, .calling) code')?.textContent.trim(),
	};
})()`

func TestEveryCellOfTheShopStepsToItsOutcome(t *testing.T) {
	c, file, _ := startLab(t)
	c.setScreen(360, "light")
	c.open(file, "shop")
	cells := run[map[string]string](c, `Object.fromEntries([...document.querySelectorAll('#shop a')].map(link => [link.hash.slice(1), link.textContent]))`)
	require.NotContains(t, slices.Collect(maps.Values(cells)), shopcheck.NotApplicable.String())
	for _, address := range run[[]string](c, `[...document.querySelectorAll('.inapplicable')].map(run => run.id)`) {
		cells[address] = shopcheck.NotApplicable.String() // readers may have saved its address
	}
	require.Len(t, cells, shopCells)
	for address, result := range cells {
		c.visit(address + "&step=1")
		views := run[[]shopView](c, `(() => {
			const next = document.querySelector('[data-target=next]'), views = [%[1]s];
			while (next.ariaDisabled === 'false') {
				next.click();
				views.push(%[1]s);
			}
			return views;
		})()`, readShopView)
		started := map[string]bool{} // a process that crashes before its first step has no line
		for i, v := range views {
			require.Contains(t, v.Status, fmt.Sprintf("Step %d of %d.", i+1, len(views)), address)
			require.Equal(t, i == len(views)-1, v.Outcome != "", "%s: %s", address, v.Status)
			started[v.Actor] = started[v.Actor] || v.Source != ""
			if started[v.Actor] {
				require.NotEmpty(t, v.InHandler, "%s: %s", address, v.Status)
				require.Equal(t, v.Actor, v.Colour, "%s: %s", address, v.Status)
			}
			if v.Source != "" && !strings.Contains(v.Status, "extend.lua") { // the watchdog is not in the shop
				require.Equal(t, v.Source, v.Marked, "%s: %s", address, v.Status)
			}
		}
		end := views[len(views)-1]
		require.Contains(t, end.Status, strings.TrimLeft(end.Outcome, "×✓ "), address)
		if result != shopcheck.NotApplicable.String() {
			require.Equal(t, result == "holds", end.Outcome == "✓ The data is correct", address)
		}
		require.False(t, c.scrollsSideways(), address)
	}
	require.Empty(t, c.console)
}

// scrollsSideways reports whether the page, a picture or the shop's table is too wide for the screen.
func (c *chromium) scrollsSideways() bool {
	return run[bool](c, `[...document.querySelectorAll('html, .shop > .scrollable, #shop .scrollable')].some(part => part.scrollWidth > part.clientWidth)`)
}

func TestTheShopWorksWithTheKeyboard(t *testing.T) {
	c, file, _ := startLab(t)
	c.open(file, "")
	follow := func(address string) (heading string) {
		for tabs := 0; run[string](c, `document.activeElement.hash ?? ''`) != "#"+address; tabs++ {
			require.Less(t, tabs, 100, "Tab does not reach %s", address)
			c.press("Tab")
		}
		run[any](c, `void (window.followed = new Promise(shown => addEventListener('hashchange', shown)))`)
		c.press("Enter")
		return run[string](c, `followed.then(() => document.activeElement.textContent)`)
	}
	require.Equal(t, "How do you avoid overselling?", follow("shop"))
	require.Contains(t, follow(shopPause), "(a long pause): BROKEN")
	c.press("Home")
	require.Contains(t, run[shopView](c, readShopView).InHandler, "lock.TryLock(")
	c.press("ArrowRight")
	second := run[shopView](c, readShopView)
	require.Equal(t, "return Sell(ctx, db, order)", second.InHandler)
	c.press("!")
	require.Equal(t, "× 2 tickets sold, but there was only 1", run[shopView](c, readShopView).Outcome)

	c.open(file, shopPause+"&step=2")
	require.Equal(t, second, run[shopView](c, readShopView))
	require.Equal(t, "All races", follow("races"))
	require.Empty(t, c.console)
}

func TestHandlersCanBeCompared(t *testing.T) {
	c, file, _ := startLab(t)
	c.open(file, shopPause)
	require.Equal(t, len(shopcheck.Handlers()), run[int](c, `document.getElementById('compare').length`))
	c.compareWith(5)
	require.Equal(t, "#"+shopPause+"&beside=token", run[string](c, `location.hash`))
	outcomes := run[[]string](c, `[...document.querySelectorAll('.run:not([hidden]) .outcome')].map(outcome => outcome.innerText)`)
	require.Equal(t, []string{"× 2 tickets sold, but there was only 1", "✓ The data is correct"}, outcomes)
	require.NotContains(t, run[shopView](c, readShopView).Status, "differ")
	require.Empty(t, c.console)
}

func TestTheShopInChinese(t *testing.T) {
	c := startChromium(t)
	i18n.Use("zh")
	defer i18n.Use("")
	handlers, _ := findCell(t, "stage3", "pause")
	c.setScreen(360, "dark")
	c.open(write(t, report.ShopPage(t, handlers, shopcheck.Situations()...)), shopPause)
	require.Regexp(t, `^第 \d+ 步.*超卖`, run[shopView](c, readShopView).Status)
	require.False(t, c.scrollsSideways())
	require.Empty(t, c.console)
}

func TestAddressOfTheShopOnAnotherPage(t *testing.T) {
	c := startChromium(t)
	c.open(write(t, report.Page{Title: "my lock"}), shopPause)
	require.Contains(t, run[string](c, `document.getElementById('error').innerText`), "this report has no shop")
	require.Empty(t, c.console)
}
