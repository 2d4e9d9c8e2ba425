package report_test

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// A number would look like a stage.
func TestHighlightsAreNamedAfterTheirRaces(t *testing.T) {
	c, file, page := startLab(t)
	c.open(file, "")
	var races []string
	for _, h := range page.Highlights {
		races = append(races, h.Runs[0].Race)
	}
	require.Equal(t, races, run[[]string](c, `[...document.querySelectorAll('.choice')].map(link => link.textContent)`))
}

// The legend is below the first picture, and has every kind of bar in it. Process A stands for all processes.
func TestLegendExplainsEveryBar(t *testing.T) {
	c, file, _ := startLab(t)
	c.open(file, "")
	unexplained := run[[]string](c, `runs.flatMap(run => {
		navigate({ shown: [run] });
		if (byID('legend').parentElement !== run.svg.parentElement) return [run.element.id + ': no legend'];
		const kind = path => path.getAttribute('class').replace(/[B-D]$/, 'A');
		const explained = [...byID('legend').querySelectorAll('path')].filter(path => path.closest('li').checkVisibility()).map(kind);
		const drawn = [...run.svg.querySelectorAll('.step > g > path:not(.l), .x, .clash .r')].map(kind);
		return drawn.filter(kind => !explained.includes(kind)).map(kind => run.element.id + ': ' + kind);
	})`)
	require.Empty(t, unexplained)
	require.Empty(t, c.console)
}

// readCutOff returns the parts of the current run or game that a reader could only see by scrolling sideways.
const readCutOff = `[document.documentElement, ...document.querySelectorAll(':is(.run, #game):not([hidden]) .scrollable')]
	.filter(part => part.scrollWidth > part.clientWidth).map(part => location.hash + ': ' + part.firstElementChild.tagName)`

// On a phone, no picture, list of steps or won game is cut off. 345 pixels remain of 360 beside a scroll bar.
func TestNothingIsCutOffOnAPhone(t *testing.T) {
	c, file, page := startLab(t)
	c.setScreen(345, "light")
	c.open(file, "")
	require.Empty(t, run[[]string](c, `runs.flatMap(run => {
		navigate({ shown: [run] });
		run.element.querySelector('details').open = true;
		return %s;
	})`, readCutOff))
	for _, g := range page.Games {
		c.visit("play=" + g.Lock)
		require.Empty(t, run[[]string](c, clickAndRead, readCutOff, `byID('game-solve')`))
	}
	require.Empty(t, c.console)
}

// On a phone, the button for the violation brings it onto the screen, above the buttons.
func TestViolationIsRevealedOnAPhone(t *testing.T) {
	c, file, _ := startLab(t)
	c.call("Emulation.setDeviceMetricsOverride", object{"width": 360, "height": 640, "deviceScaleFactor": 1, "mobile": true}, nil)
	c.open(file, "")
	hidden := run[[]string](c, `runs.filter(run => run.broken).filter(run => {
		navigate({ shown: [run] });
		scrollTo(0, 0);
		const button = document.querySelector('[data-target=break]');
		button.click();
		const violation = run.element.querySelector('.outcome') ?? run.steps.at(-1).group.querySelector('.r');
		const { top, bottom } = violation.getBoundingClientRect();
		return top < 0 || bottom > button.parentElement.getBoundingClientRect().top;
	}).map(run => run.element.id)`)
	require.Empty(t, hidden)
	require.Empty(t, c.console)
}
