package report_test

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// These tests check what the page records in the browser's history, and what it shows after a reload.

func (c *chromium) reload() {
	c.call("Page.reload", nil, nil)
	c.next(func(m message) bool { return m.Method == "Page.loadEventFired" })
	c.settle()
}

// dropScrollEnd makes the browser behave like Safari before 26.2, which has no scrollend event.
func (c *chromium) dropScrollEnd() {
	const source = `addEventListener('scrollend', event => event.stopImmediatePropagation(), true)`
	c.call("Page.addScriptToEvaluateOnNewDocument", object{"source": source}, nil)
}

// awaitRecord waits for longer than the page does before it records a scroll.
func (c *chromium) awaitRecord() {
	c.settle()
	run[any](c, `new Promise(done => setTimeout(done, 500))`)
}

func TestReloadShowsTheSection(t *testing.T) {
	c, file, _ := startLab(t)
	onBothScreens(t, c, func() {
		for _, section := range []string{"races", "shop"} {
			c.open(file, section)
			c.settle()
			top := run[float64](c, `byID(%q).getBoundingClientRect().top`, section)
			require.Less(t, top, 400.0, section)
			c.reload()
			require.InDelta(t, top, run[float64](c, `byID(%q).getBoundingClientRect().top`, section), 1, section)

			c.open(file, "")
			c.settle()
			c.pointAt("nav [href='#" + section + "']")()
			c.settle()
			c.reload()
			require.InDelta(t, top, run[float64](c, `byID(%q).getBoundingClientRect().top`, section), 1, "link to %s", section)
		}
	})
}

func TestPlaceIsKeptWithoutScrollEnd(t *testing.T) {
	c, file, _ := startLab(t)
	c.dropScrollEnd()
	c.useLaptop()
	c.open(file, tallRun)
	c.settle()
	run[any](c, `scrollTo(0, 300)`)
	c.awaitRecord()
	c.visit("shop") // unlike a click, this gives the page no chance to record the place
	run[any](c, `history.back()`)
	c.settle()
	require.InDelta(t, 300, run[float64](c, `scrollY`), 1, "Back")

	run[any](c, `scrollTo(0, 400)`)
	c.reload()
	require.InDelta(t, 400, run[float64](c, `scrollY`), 1, "a reload right after scrolling")
	require.Empty(t, c.console)
}

func TestClickRightAfterScrollingKeepsBothPlaces(t *testing.T) {
	c, file, _ := startLab(t)
	c.dropScrollEnd()
	c.useLaptop()
	c.open(file, "")
	c.settle()
	run[any](c, `cells[0].scrollIntoView({ block: 'center' })`)
	c.settle()
	run[any](c, `cells[0].click()`)
	c.awaitRecord()
	opened := run[float64](c, `scrollY`)
	run[any](c, `history.back()`)
	c.settle()
	require.True(t, run[bool](c, `document.activeElement === cells[0]`))
	require.InDelta(t, 400, run[float64](c, `cells[0].getBoundingClientRect().top`), 20)
	run[any](c, `history.forward()`)
	c.settle()
	require.InDelta(t, opened, run[float64](c, `scrollY`), 1)
	require.Empty(t, c.console)
}

// Safari throws an error after 100 calls of replaceState in 30 seconds.
func TestScrollingRarelyWritesTheHistory(t *testing.T) {
	c, file, _ := startLab(t)
	c.open(file, "")
	c.settle()
	callsPerSecond := run[float64](c, `(async () => {
		const start = performance.now();
		let calls = 0;
		history.replaceState = () => calls++;
		for (let notch = 0; notch < 10; notch++) {
			scrollBy(0, 20);
			await new Promise(done => setTimeout(done, 150));
		}
		return calls / (performance.now() - start) * 1000;
	})()`)
	require.Less(t, callsPerSecond, 100.0/30)
}
