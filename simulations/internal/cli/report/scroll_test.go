package report_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/cli/report"
)

// The page scrolls only if the reader can't see what they asked for.

const tallRun = "race=misdelete&lock=quorum"

func onBothScreens(t *testing.T, c *chromium, test func()) {
	for _, screen := range []func(){c.useLaptop, c.usePhone} {
		screen()
		test()
	}
	require.Empty(t, c.console)
}

// settle waits until the page has reacted to a load, a scroll or a new address.
func (c *chromium) settle() {
	run[any](c, `new Promise(done => setTimeout(() => requestAnimationFrame(() => done()), 100))`)
}

// pointAt returns a function that clicks where the element is now.
func (c *chromium) pointAt(selector string) (click func()) {
	at := run[[]float64](c, `(({ x, y, width, height }) => [x + width / 2, y + height / 2])(document.querySelector(%q).getBoundingClientRect())`, selector)
	return func() {
		for _, kind := range []string{"mousePressed", "mouseReleased"} {
			c.call("Input.dispatchMouseEvent", object{"type": kind, "x": at[0], "y": at[1], "button": "left", "clickCount": 1}, nil)
		}
	}
}

func TestSteppingFollowsAnOpenList(t *testing.T) {
	c, file, _ := startLab(t)
	onBothScreens(t, c, func() {
		for _, address := range []string{tallRun, gcPauseBeside, shopPause} {
			c.open(file, address+"&step=1")
			c.settle()
			run[any](c, `const list = currentView().shown[0].element.querySelector('details'); list.open = true; list.scrollIntoView()`)
			for range 6 {
				run[any](c, `document.querySelector('[data-target=next]').click()`)
				require.True(t, run[bool](c, `[...list.querySelectorAll('[aria-current]')].every(`+isInSight+`)`), run[string](c, `location.hash`))
			}
		}
	})
}

// lostRows is a function that scrolls down to the marked row of a run's list and presses Next twice. It returns the
// addresses at which the marked row is out of sight.
const lostRows = `((run, current) => {
	const marked = () => run.element.querySelector('tr[aria-current]');
	navigate({ shown: [run], current });
	run.element.querySelector('details').open = true;
	scrollTo(0, 0);
	scrollToShow([marked()]);
	return [1, 2].flatMap(() => {
		document.querySelector('[data-target=next]').click();
		return ` + isInSight + `(marked()) ? [] : [location.hash];
	});
})`

func TestMarkedRowStaysOnTheScreen(t *testing.T) {
	c, file, _ := startLab(t)
	c.open(file, "")
	onBothScreens(t, c, func() {
		for address, step := range map[string]int{tallRun: 14, "race=handoff&lock=stage4_blocking": 11} {
			require.Empty(t, run[[]string](c, `%s(runs.find(run => run.element.id === %q), %d)`, lostRows, address, step))
		}
		require.Empty(t, run[[]string](c, `runs.flatMap(run => %s(run, Math.max(1, run.steps.length - 2)))`, lostRows))
	})
}

func TestErrorComesIntoView(t *testing.T) {
	c, file, _ := startLab(t)
	onBothScreens(t, c, func() {
		c.open(file, tallRun)
		c.settle()
		run[any](c, `scrollTo(0, 900)`)
		c.visit(tallRun + "x")
		c.settle()
		require.Greater(t, run[float64](c, `byID('error').getBoundingClientRect().top`), -1.0)
		require.True(t, run[bool](c, `byID('error').getBoundingClientRect().bottom < innerHeight`))
	})
}

func TestButtonsStayBelowThePointer(t *testing.T) {
	c, file, page := startLab(t)
	addresses := []string{tallRun, shopPause, "race=gc-pause&lock=stage2_owner_token", "race=crash-before-expire&lock=stage1_setnx"}
	for _, h := range page.Highlights {
		addresses = append(addresses, h.Address())
	}
	onBothScreens(t, c, func() {
		for _, address := range addresses {
			c.open(file, address+"&step=1")
			c.settle()
			run[any](c, `scrollBy(0, byID('runs').getBoundingClientRect().bottom - innerHeight / 2)`)
			steps := run[int](c, `currentView().rows.length`)
			for _, button := range []string{"next", "back"} {
				click := c.pointAt("[data-target=" + button + "]")
				for range steps - 1 {
					click()
				}
				require.Equal(t, map[string]int{"next": steps, "back": 1}[button], run[int](c, `currentView().current`), address)
			}
		}
	})
}

// When a step makes the run taller, controls that were just above the bottom of the screen begin to stick to it.
func TestNextStaysBelowThePointerNearTheBottomOfTheScreen(t *testing.T) {
	c, file, _ := startLab(t)
	onBothScreens(t, c, func() {
		for _, gap := range []int{30, 45, 60} {
			c.open(file, "race=handoff&lock=stage4_blocking&step=7")
			c.settle()
			run[any](c, `currentView().shown[0].element.querySelector('details').open = true`)
			run[any](c, `scrollTo(0, document.body.scrollHeight)`)
			const gapBelowControls = `(innerHeight - byID('controls').getBoundingClientRect().bottom)`
			run[any](c, `scrollBy(0, %d - %s)`, gap, gapBelowControls)
			c.settle()
			require.InDelta(t, gap, run[float64](c, gapBelowControls), 1)
			click := c.pointAt("[data-target=next]")
			for range 3 {
				click()
			}
			require.Equal(t, 10, run[int](c, `currentView().current`), "%d px above the bottom", gap)
		}
	})
}

func TestEveryRunOpensAtItsHeadingOrItsStep(t *testing.T) {
	c, file, _ := startLab(t)
	onBothScreens(t, c, func() {
		c.open(file, tallRun)
		c.settle()
		require.True(t, run[bool](c, isInSight+`(currentView().shown[0].element.querySelector('h2'))`))
		for _, address := range run[[]string](c, `runs.map(run => run.element.id)`) {
			c.visit(address)
			require.True(t, run[bool](c, isInSight+`(currentView().shown[0].element.querySelector('h2'))`), address)
		}
		c.open(file, tallRun+"&step=15")
		c.settle()
		require.False(t, run[bool](c, isHidden))
	})
}

func TestReloadAndBackKeepThePlace(t *testing.T) {
	c, file, _ := startLab(t)
	const top = `byID('races').getBoundingClientRect().top`
	back := func() {
		run[any](c, `new Promise(done => { addEventListener('hashchange', () => done(), { once: true }); history.back(); })`)
		c.settle()
	}
	onBothScreens(t, c, func() {
		for _, address := range []string{"", "races", tallRun, gcPauseBeside + "&step=3"} {
			c.open(file, address)
			c.settle()
			run[any](c, `currentView().shown[0].element.querySelector('details').open = true; scrollBy(0, `+top+` + 120)`)
			c.settle()
			c.reload()
			require.InDelta(t, -120, run[float64](c, top), 1, "reload of %q", address)

			run[any](c, `cells[0].click()`)
			c.settle()
			back()
			require.InDelta(t, -120, run[float64](c, top), 1, "back from a cell to %q", address)
			run[any](c, `scrollTo(0, 0); [...document.querySelectorAll('.choice')].at(-1).click()`)
			c.settle()
			back()
			require.Zero(t, run[float64](c, `scrollY`), "back from the header's link to %q", address)
		}
	})
}

// userPage is the page of a lock with a long path, below a summary that fills the screen.
func userPage(t *testing.T) report.Page {
	broken := completePage(t).Highlights[2].Runs[0]
	broken.Lock = "../" + strings.Repeat("a_long_folder_name/", 4) + "lock"
	return report.Page{
		Title: broken.Lock, Summary: []string{broken.Lock, strings.Repeat("A sentence of the summary. ", 70)},
		Highlights: []report.Highlight{{Title: broken.Lock, Runs: []report.Run{broken}}},
		Tables:     []report.Table{{Locks: []string{broken.Lock}, Rows: [][]report.Run{{broken}}}},
	}
}

func TestPageOfAUsersLock(t *testing.T) {
	c := startChromium(t)
	file := write(t, userPage(t))
	onBothScreens(t, c, func() {
		c.open(file, "")
		c.settle()
		require.False(t, run[bool](c, `document.documentElement.scrollWidth > innerWidth`), "it scrolls sideways")
		require.True(t, run[bool](c, isHidden))
		require.Equal(t, "false", run[string](c, `document.querySelector('[data-target=break]').ariaDisabled`))
		run[any](c, `document.querySelector('[data-target=break]').click()`)
		require.False(t, run[bool](c, isHidden))
	})
}

func TestPathOfAUsersLockLeavesRoomForTheStages(t *testing.T) {
	c := startChromium(t)
	page := userPage(t)
	broken := page.Tables[0].Rows[0][0]
	page.Tables = []report.Table{{
		Locks: []string{"../shared/cases/extends_anybodys", "stage3_lua", "stage5_renewal"},
		Rows:  [][]report.Run{{broken, broken, broken}},
	}}
	page.Tables[0].Rows[0][0].Race = "crash-before-expire"
	c.usePhone()
	c.open(write(t, page), "races")
	require.Zero(t, run[int](c, `(table => table.scrollWidth - table.clientWidth)(document.querySelector('#races .scrollable'))`))
}

func TestHintAndSolutionComeIntoView(t *testing.T) {
	c, file, _ := startLab(t)
	c.usePhone()
	for _, button := range []string{"game-hint", "game-solve"} {
		c.open(file, "play=stage5_renewal&moves=ABBttBB")
		c.settle()
		run[any](c, `byID(%q).click()`, button)
		c.settle()
		require.True(t, run[bool](c, `scrollY > 0 && byID('game-status').getBoundingClientRect().bottom <= innerHeight`), button)
	}
}
