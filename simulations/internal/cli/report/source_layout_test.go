package report_test

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// readSourceLayout returns what is wrong with the place of the source in each run. One run stands for all of its width and kind.
const readSourceLayout = `[...new Map(
	runs.map(run => [run.svg.viewBox.baseVal.width + run.element.className, run]),
).values()].flatMap(run => {
	navigate({ shown: [run] });
	run.element.querySelector('details').open = true;
	const [picture, source, steps, command] = ['.scrollable', '.source', 'details', ':last-child']
		.map(part => run.element.querySelector(':scope > ' + part).getBoundingClientRect());
	const isBeside = source.left >= picture.right, room = run.element.getBoundingClientRect().right - picture.right;
	const faults = {
		'the source is narrow': source.width < 320,
		'the list of steps is narrow': steps.width < 320,
		'the source overlaps the picture': !isBeside && source.top < picture.bottom - 1,
		'the source is below although it has room': !isBeside && room > 360,
		'the command is not at the end': command.top < Math.max(picture.bottom, steps.bottom) - 1,
		'the page scrolls sideways': document.documentElement.scrollWidth > innerWidth,
	};
	return Object.keys(faults).filter(fault => faults[fault]).map(fault => run.element.id + ': ' + fault);
})`

func TestSourceIsBelowThePictureUnlessItHasRoom(t *testing.T) {
	c, file, _ := startLab(t)
	c.open(file, "")
	for _, width := range []int{360, 700, 768, 820, 900, 1024, 1280} {
		c.setScreen(width, "light")
		require.Empty(t, run[[]string](c, readSourceLayout), "%d px", width)
	}
	require.Empty(t, c.console)
}
