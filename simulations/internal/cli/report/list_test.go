package report_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/i18n"
)

const openLists = `for (const { element } of currentView().shown) element.querySelector('details').open = true;`

// listViews have the widest pictures, the longest events and the source code that grows most.
var listViews = []string{
	"race=misdelete&lock=stage2_owner_token", "race=gc-pause&lock=stage2_owner_token", "race=handoff&lock=stage4_blocking",
	tallRun, shopPause, gcPauseBeside, shopPause + "&beside=token", "race=lost-reply&lock=article2/lua-acquire&beside=quorum",
}

// From a tablet to a laptop, the list of steps is whole and keeps its side, alone and in a comparison.
func TestListOfStepsIsWholeAndKeepsItsSide(t *testing.T) {
	const readSides = `currentView().shown.map(run => run.element.querySelector('table').getBoundingClientRect().left).join()`
	c := startChromium(t)
	defer i18n.Use("")
	for language, page := range pagesByLanguage(t) {
		i18n.Use(language)
		c.open(write(t, page), "")
		for _, width := range []int{768, 900, 1024, 1280} {
			c.resize(width, 800)
			for _, address := range listViews {
				c.visit(address)
				sides := run[string](c, openLists+readSides)
				wholeAndInPlace := fmt.Sprintf("%s.length === 0 && %s === %q", readCutOff, readSides, sides)
				require.Empty(t, whileStepping(c, wholeAndInPlace), "%s, %d px", language, width)
			}
		}
	}
	require.Empty(t, c.console)
}

// The source above the list grows while the reader steps, which must move neither the marked row out of sight nor the button.
func TestNextFollowsTheListAndStaysBelowThePointer(t *testing.T) {
	c, file, _ := startLab(t)
	c.open(file, "")
	for _, width := range []int{768, 1024} {
		c.resize(width, 800)
		for _, address := range []string{"race=gc-pause&lock=stage2_owner_token", tallRun, gcPauseBeside, shopPause} {
			for _, place := range []string{"start", "center"} {
				c.visit(address + "&step=1")
				run[any](c, openLists+`currentView().shown[0].element
					.querySelector('summary').scrollIntoView({ block: %q })`, place)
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
