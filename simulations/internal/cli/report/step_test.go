package report_test

import (
	"fmt"
	"html"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/cli/report"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

const gcPauseBeside = "race=gc-pause&lock=stage2_owner_token&beside=stage3_lua"

// A URL without a step draws both runs in full and stands at the violation. One with a step draws nothing after it.
func TestThePageOpensAtTheStepThatItHighlights(t *testing.T) {
	c, file, page := startLab(t)
	type position struct {
		Status, Marked, Drawn, Faded int
		CanGoOn                      bool
	}
	const readPosition = `(() => {
		const { shown, rows } = currentView();
		const rowsWith = test => rows.map(row => row.some((i, side) => i !== undefined && test(shown[side].steps[i].group)));
		const drawn = group => group.getClientRects().length > 0;
		return {
			status: Number(byID('status').textContent.match(/\d+/)[0]),
			marked: rowsWith(group => group.matches('.current')).indexOf(true) + 1,
			drawn: rowsWith(drawn).filter(Boolean).length,
			faded: rowsWith(group => drawn(group) && getComputedStyle(group).opacity < 1).filter(Boolean).length,
			canGoOn: document.querySelector('[data-target=next]').ariaDisabled === 'false',
		};
	})()`
	c.open(file, "")
	c.visit("") // is already open, so no event follows
	for address, want := range map[string]position{
		"":                         {9, 9, 13, 4, true},
		"races":                    {9, 9, 13, 4, true},
		gcPauseBeside:              {9, 9, 13, 4, true},
		gcPauseBeside + "&step=4":  {4, 4, 4, 0, true},
		gcPauseBeside + "&step=9":  {9, 9, 9, 0, true},
		gcPauseBeside + "&step=13": {13, 13, 13, 0, false},
	} {
		c.visit(address)
		require.Equal(t, want, run[position](c, readPosition), address)
	}
	for _, h := range page.Highlights {
		c.visit(h.Address())
		at := run[position](c, readPosition)
		require.Equal(t, at.Marked, at.Status, h.Address())
		require.Contains(t, run[opened](c, readOpened).Status, h.Runs[0].Violation.Text)
	}
	c.visit(gcPauseBeside)
	c.press("ArrowRight")
	require.Equal(t, position{10, 10, 10, 0, true}, run[position](c, readPosition))
	require.Empty(t, c.console)
}

func TestTheStatusLineIsInPlainWords(t *testing.T) {
	c, file, page := startLab(t)
	c.open(file, gcPauseBeside)
	require.Equal(t, "Step 9 of 13. The outcomes first differ at step 9. "+
		"stage2_owner_token: At 12s, A sends DEL to Redis, and the result is “1”. "+
		"This breaks a promise: "+page.Highlights[2].Runs[0].Violation.Text+". The lock is free. "+
		"stage3_lua: At 12s, A sends unlock.lua to Redis, and the result is “not ours”. B holds the lock.",
		run[opened](c, readOpened).Status)
}

// Every step has a sentence that names its process and has none of the pictures' symbols.
func TestEveryStepHasASentence(t *testing.T) {
	defer i18n.Use("")
	steps := regexp.MustCompile(`<tr data-says="([^"]*)"[^>]*><td>\d+<td>([^<]*)<td>([^<]*)<td>(.)`)
	for language, page := range pagesByLanguage(t) {
		i18n.Use(language)
		text := content(t, page)
		found := steps.FindAllStringSubmatch(text, -1)
		require.Greater(t, len(found), len(page.Runs()))
		require.Len(t, found, strings.Count(text, `<g class="step`))
		_, list, _ := strings.Cut(text, `<template id="sentences"><p>`)
		sentences := strings.Split(list, "</p><p>")
		for _, step := range found {
			index, err := strconv.Atoi(step[1])
			require.NoError(t, err)
			says, clock, process := html.UnescapeString(sentences[index]), step[2], step[3]
			require.NotRegexp(t, `[→×@]|%!|, \.|，。|“”`, says)
			require.Contains(t, says, clock)
			if isRepetition := step[4] == "(" || step[4] == "（"; !isRepetition && process != "" {
				require.Regexp(t, `\b`+process+`\b`, says)
			}
		}
	}
}

func TestHighlightsAreInTheOrderOfTheCourse(t *testing.T) {
	var positions []int
	for _, h := range completePage(t).Highlights {
		positions = append(positions, slices.IndexFunc(simulations.Scenarios(), func(race world.Scenario) bool { return race.Name == h.Runs[0].Race }))
	}
	require.NotContains(t, positions, -1)
	require.IsIncreasing(t, positions)
}

// The note above the articles' table agrees with the table.
func TestTheArticlesLocksAreCalledPorts(t *testing.T) {
	page := completePage(t)
	table := page.Tables[2]
	require.Regexp(t, `ported to Go</h3>\s*<p>All eight Go ports fail the race “resent” .* five Java originals .* pass that race`, content(t, page))
	resent := table.Rows[slices.IndexFunc(table.Rows, func(row []report.Run) bool { return row[0].Race == "resent" })]
	require.Len(t, resent, 8)
	for _, r := range resent {
		require.Equal(t, verdict.Broken, r.Verdict, r.Lock)
	}
}

// isHidden is a script that reports whether a marked step is off the screen or behind the controls.
const isHidden = `(() => {
	const marks = currentView().shown.flatMap(run => [...run.svg.querySelectorAll('.current .r')]);
	const limit = Math.min(innerHeight, byID('controls').getBoundingClientRect().top);
	return marks.length === 0 || marks.map(mark => mark.getBoundingClientRect()).some(({ top, bottom }) => top < 0 || bottom > limit);
})()`

// On a screen of 1366x768, the controls never hide the current step. A browser's own bars leave about 650 pixels.
func TestControlsNeverHideTheStep(t *testing.T) {
	c := startChromium(t)
	defer i18n.Use("")
	for language, page := range pagesByLanguage(t) {
		i18n.Use(language)
		file := write(t, page)
		c.resize(1366, 650)
		for _, address := range []string{"", gcPauseBeside, gcPauseBeside + "&step=13"} {
			c.open(file, address)
			require.False(t, run[bool](c, `%s`, isHidden), "%s: %s", language, address)
		}

		// The tallest runs are the ones at risk, both alone and next to another one.
		addresses := run[[]string](c, `runs.toSorted((a, b) => b.height - a.height).slice(0, 4).map(run => run.element.id)`)
		addresses = append(addresses, shopPause+"&beside=token", "race=gc-pause&lock=quorum&beside=stage2_owner_token")
		for _, h := range page.Highlights {
			addresses = append(addresses, h.Address())
		}
		for _, height := range []int{768, 650} {
			c.resize(1366, height)
			for _, address := range addresses {
				where := fmt.Sprintf("%s, %d pixels: %s", language, height, address)
				c.visit(address)
				require.Empty(t, run[[]string](c, `['first', 'next', 'back', 'last', 'break'].flatMap(target => {
					const button = document.querySelector('[data-target=' + target + ']'), hidden = [];
					while (button.ariaDisabled === 'false') {
						button.click();
						if (%s) hidden.push(location.hash);
						if (target === 'break') break; // it stays enabled
					}
					return hidden;
				})`, isHidden), where)
			}
		}
	}
	require.Empty(t, c.console)
}
