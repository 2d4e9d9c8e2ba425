package report_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/i18n"
)

// listProblems is a function that opens the lists of a view and shows some of its steps. It returns the addresses at which a
// list is cut off or has moved sideways.
const listProblems = `(shown => {
	const lists = shown.map(run => run.element.querySelector('details')), last = mergeSteps(shown).length;
	for (const list of lists) list.open = true;
	let first;
	return [1, Math.ceil(last / 2), last].flatMap(current => {
		navigate({ shown, current });
		const place = lists.map(list => list.querySelector('table').getBoundingClientRect().left).join();
		first ??= place;
		return [...` + readCutOff + `, ...(place === first ? [] : [location.hash + ': moved'])];
	});
})`

// From a tablet to a laptop, the list of steps is whole and keeps its side, alone and in a comparison.
func TestListOfStepsIsWholeAndKeepsItsSide(t *testing.T) {
	c := startChromium(t)
	defer i18n.Use("")
	for language, page := range pagesByLanguage(t) {
		i18n.Use(language)
		c.open(write(t, page), "")
		for _, width := range []int{768, 900, 1024, 1280} {
			c.resize(width, 800)
			require.Empty(t, run[[]string](c, `runs.flatMap(run => {
				const other = runs.find(other => other !== run && other.race === run.race && other.case === run.case);
				return [[run], [run, other]].flatMap(%s);
			})`, listProblems), "%s, %d px", language, width)
		}
	}
	require.Empty(t, c.console)
}

// The source above the list grows while the reader steps, which must move neither the marked row out of sight nor the button.
func TestNextFollowsTheListAndStaysBelowThePointer(t *testing.T) {
	c, file, _ := startLab(t)
	c.open(file, "")
	for _, width := range []int{768, 900, 1024, 1280} {
		c.resize(width, 800)
		for _, address := range []string{
			"race=gc-pause&lock=stage2_owner_token", "race=handoff&lock=stage4_blocking", tallRun, gcPauseBeside, shopPause,
		} {
			for _, place := range []string{"start", "center"} {
				c.visit(address + "&step=1")
				run[any](c, `for (const { element } of currentView().shown) element.querySelector('details').open = true;
					currentView().shown[0].element.querySelector('summary').scrollIntoView({ block: %q })`, place)
				c.settle()
				click := c.pointAt("[data-target=next]")
				for step := 2; step <= run[int](c, `currentView().rows.length`); step++ {
					click()
					require.Equal(t, step, run[int](c, `currentView().current`), "%s, %d px, %s", address, width, place)
					require.True(t, run[bool](c, `currentView().shown.map(markedRow).every(`+isInSight+`)`),
						"%s, step %d, %d px, %s", address, step, width, place)
				}
			}
		}
	}
	require.Empty(t, c.console)
}
