package report_test

import (
	"net/url"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/report"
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

// readOutOfSight returns the parts of the first screen that are missing, or not completely above the controls.
const readOutOfSight = `(() => {
	const run = currentView().shown[0], limit = Math.min(innerHeight, byID('controls').getBoundingClientRect().top);
	const parts = { about: byID('about'), verdict: run.element.querySelector('h2'), violation: run.steps.at(-1).group.querySelector('.r') };
	return Object.keys(parts).filter(name => {
		const { top, bottom, height } = parts[name].getBoundingClientRect();
		return height === 0 || top < 0 || bottom > limit;
	});
})()`

// On a laptop, the start page and each highlight show the link to the course and the violation without scrolling.
func TestFirstScreenOnALaptop(t *testing.T) {
	c := startChromium(t)
	c.call("Emulation.setDeviceMetricsOverride", object{"width": 1280, "height": 800, "deviceScaleFactor": 1, "mobile": false}, nil)
	pages := map[string]report.Page{"en": completePage(t)}
	defer i18n.Use("")
	i18n.Use("zh")
	pages["zh"] = report.Lab(t)
	for language, readme := range map[string]string{"en": "README.md", "zh": "README.zh-CN.md"} {
		i18n.Use(language)
		page := pages[language]
		file := write(t, page)
		c.open(file, "")
		require.Empty(t, run[[]string](c, readOutOfSight), language)
		for _, h := range page.Highlights {
			c.visit(h.Address())
			require.Zero(t, run[float64](c, `scrollY`))
			require.Empty(t, run[[]string](c, readOutOfSight), "%s: %s", language, h.Address())
		}

		// make report writes the page into a folder beside the README.
		course, err := url.Parse(run[string](c, `byID('about').querySelector('a').href`))
		require.NoError(t, err)
		require.Equal(t, filepath.Join(file, "..", "..", readme), filepath.FromSlash(course.Path))
		require.FileExists(t, filepath.Join("..", "..", readme))
	}
	require.Empty(t, c.console)
}
