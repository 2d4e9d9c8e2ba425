package report_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/cli/report"
	"redislocklab/simulations/internal/support/i18n"
)

// These tests check that a reader keeps their place: the step, the run that they follow, and the position on the page.

// isInSight is a function that reports whether an element is completely on the screen, above the controls.
const isInSight = `(element => {
	const { top, bottom, height } = element.getBoundingClientRect();
	return height > 0 && top >= 0 && bottom <= Math.min(innerHeight, byID('controls').getBoundingClientRect().top);
})`

// whileStepping returns the addresses at which a condition is false, from the view's first step to its last.
func whileStepping(c *chromium, condition string) []string {
	return run[[]string](c, `(() => {
		const wrong = [], next = document.querySelector('[data-target=next]');
		for (document.querySelector('[data-target=first]').click(); ; next.click()) {
			if (!(%s)) wrong.push(location.hash);
			if (next.ariaDisabled === 'true') return wrong;
		}
	})()`, condition)
}

func TestAStepHasOneNumber(t *testing.T) {
	c, file, page := startLab(t)
	c.open(file, "")
	for _, h := range page.Highlights {
		c.visit(h.Address())
		require.NotRegexp(t, `steps? \d`, h.Runs[0].Sentence())
		require.Empty(t, whileStepping(c, `[...document.querySelectorAll('.run:not([hidden]) tr[aria-current]')]
			.every(row => byID('status').textContent.startsWith('Step ' + row.cells[0].textContent + ' of'))`))
	}
}

func TestComparingKeepsTheStep(t *testing.T) {
	c, file, _ := startLab(t)
	const ownStep = `currentView().shown[0].steps.findIndex(step => step.group.matches('.current')) + 1`
	for _, address := range []string{"race=gc-pause&lock=stage2_owner_token", "race=overrun&lock=stage4_blocking", shopPause} {
		c.open(file, address+"&step=4")
		for nth := run[int](c, `byID('compare').length`) - 1; nth >= 0; nth-- {
			c.compareWith(nth)
			require.Equal(t, 4, run[int](c, ownStep), "%s, comparison %d", address, nth)
		}
	}

	c.open(file, gcPauseBeside+"&step=12")
	run[any](c, `byID('compare').focus()`)
	for range 2 { // the second one leads nowhere
		c.press("ArrowRight")
		require.Equal(t, "#"+gcPauseBeside+"&step=13", run[string](c, `location.hash`))
	}
}

func TestBackReturnsToTheCell(t *testing.T) {
	c, file, _ := startLab(t)
	for _, screen := range []func(){c.useLaptop, c.usePhone} {
		screen()
		for _, start := range []string{"", "races", "shop", gcPauseBeside + "&step=2"} {
			for _, table := range []int{0, 2, 3, 4} {
				c.open(file, start)
				moved := run[float64](c, `(async () => {
					const settled = () => new Promise(done => addEventListener('hashchange', () => setTimeout(done, 100), { once: true }));
					const link = document.querySelectorAll(':is(#races, #shop) table')[%d].querySelector('a');
					link.scrollIntoView({ block: 'center' });
					const top = link.getBoundingClientRect().top;
					link.click();
					await settled();
					moveTo('first');
					history.back();
					await settled();
					return document.activeElement === link ? link.getBoundingClientRect().top - top : innerHeight;
				})()`, table)
				require.InDelta(t, 0, moved, 1, "from %q, table %d", start, table)
			}
		}
	}
	require.Empty(t, c.console)
}

func TestSteppingShowsWhatTheReaderNeeds(t *testing.T) {
	c := startChromium(t)
	defer i18n.Use("")
	for language, page := range pagesByLanguage(t) {
		i18n.Use(language)
		c.open(write(t, page), "")
		for _, h := range page.Highlights {
			c.useLaptop()
			c.visit(h.Address())
			require.Empty(t, whileStepping(c, `[...document.querySelectorAll('.run:not([hidden]) :is(.current .r, .source .current)')].every(`+isInSight+`)`),
				"%s: the steps and their source lines on a laptop", language)

			c.usePhone()
			for side := range h.Runs {
				followed := fmt.Sprintf("currentView().shown[%d]", side)
				run[any](c, "%s.element.scrollIntoView()", followed)
				require.Empty(t, whileStepping(c, `[...`+followed+`.svg.querySelectorAll('.current .r')].every(`+isInSight+`)
					&& byID('status').getBoundingClientRect().top > 0 && byID('controls').getBoundingClientRect().bottom <= innerHeight + 1`),
					"%s: run %d and the status on a phone", language, side)
			}
		}
	}
	require.Empty(t, c.console)
}

func TestKeysLeaveARunOutOfSightAlone(t *testing.T) {
	c, file, _ := startLab(t)
	c.useLaptop()
	for _, section := range []string{"races", "shop"} {
		for _, key := range []string{"End", "Home", "ArrowRight", "ArrowLeft", "!"} {
			for _, above := range []int{0, 150} { // above the races, the end of a run is then on the screen
				c.open(file, section)
				run[any](c, `byID(%q).scrollIntoView(); scrollBy(0, -%d);
					addEventListener('keydown', event => window.prevented = event.defaultPrevented)`, section, above)
				c.press(key)
				require.Equal(t, "#"+section, run[string](c, `location.hash`), key)
				require.False(t, run[bool](c, `prevented`), key)
			}
		}
	}
}

func TestOutcomesDifferOnlyIfTheVerdictsDo(t *testing.T) {
	c, file, _ := startLab(t)
	c.open(file, "")
	require.Empty(t, run[[]string](c, `runs.flatMap(a => runs.filter(b => a.race && a !== b && a.race === b.race).flatMap(b => {
		const differ = findDivergence(viewAt([a, b], undefined, [])) >= 0;
		return differ === (a.broken !== b.broken) ? [] : [addressOf([a, b])];
	}))`))
}

func TestComparisonsOmitAHandlerThatTheFaultCannotAffect(t *testing.T) {
	c, file, _ := startLab(t)
	c.open(file, "case=failover&handler=stage3")
	offered := run[[]string](c, `[...byID('compare').options].map(option => option.text)`)
	require.Contains(t, offered, "script")
	require.NotContains(t, offered, "update")
}

func TestFailedFirstCheckIsNotCompared(t *testing.T) {
	c := startChromium(t)
	table := report.Races(t, "", simulations.Scenarios()[1:2], simulations.Stages()[:3])
	row := table.Rows[0]
	row[0].Preflight = true
	require.True(t, row[0].FailsFirstCheck())
	c.open(write(t, report.Page{Tables: []report.Table{table}}), "")
	const readOffered = `[...byID('compare').options].slice(1).map(option => option.text)`
	c.visit(row[0].Address())
	require.Empty(t, run[[]string](c, readOffered))
	c.visit(row[1].Address())
	require.Equal(t, []string{row[2].Lock}, run[[]string](c, readOffered))

	c.visit(report.Highlight{Runs: row[:2]}.Address()) // A reader may have stored this address.
	require.Empty(t, run[string](c, `byID('error').textContent`))
	require.Equal(t, []string{row[1].Lock}, run[[]string](c, readOffered))
	require.Empty(t, c.console)
}

func TestNoPictureShowsBesideTheControls(t *testing.T) {
	c, file, _ := startLab(t)
	for _, screen := range []func(){c.useLaptop, c.usePhone} {
		screen()
		c.open(file, gcPauseBeside)
		require.True(t, run[bool](c, `currentView().shown.every(({ element }) => {
			const picture = element.querySelector('.scrollable').getBoundingClientRect(), bar = byID('controls').getBoundingClientRect();
			return bar.left <= picture.left && picture.right <= bar.right;
		})`))
	}
}
