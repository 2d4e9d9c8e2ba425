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
