package report_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/cli/report"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/ui/drawing"
)

// cachedPage is the page of the complete lab, once a test has needed it.
var cachedPage report.Page

func completePage(t *testing.T) report.Page {
	testlevel.Long(t) // the page explores every lock, and every cell of the shop
	if cachedPage.Tables == nil {
		cachedPage = report.Lab(t)
	}
	return cachedPage
}

// cachedChinesePage is the same page in Chinese.
var cachedChinesePage report.Page

// pagesByLanguage returns the complete page in "en" and "zh". Select a page's language before you write it.
func pagesByLanguage(t *testing.T) map[string]report.Page {
	english := completePage(t)
	if cachedChinesePage.Tables == nil {
		defer i18n.Use("")
		i18n.Use("zh")
		cachedChinesePage = report.Lab(t)
	}
	return map[string]report.Page{"en": english, "zh": cachedChinesePage}
}

// startLab starts a browser, and writes the page of the complete lab to a file.
func startLab(t *testing.T) (c *chromium, file string, page report.Page) {
	c = startChromium(t)
	page = completePage(t)
	return c, write(t, page), page
}

// write writes a page to a temporary file, and returns its name.
func write(t *testing.T, page report.Page) string {
	file, err := os.Create(filepath.Join(t.TempDir(), "index.html"))
	require.NoError(t, err)
	defer file.Close()
	require.NoError(t, page.Write(file))
	return file.Name()
}

// visit opens another address in the current page, like a link.
func (c *chromium) visit(address string) {
	c.t.Helper()
	run[any](c, `new Promise(shown => {
		addEventListener('hashchange', shown, { once: true });
		if (location.hash.slice(1) === %q) shown(); else location.hash = %[1]q;
	}).then(() => {})`, address)
}

// view is what the page shows at a step.
type view struct {
	Status       string
	VisibleSteps int    // in the picture
	CurrentStep  int    // in the table
	TableClock   string // time of the current step
	PictureClock string
	Line         string // of the source code, that is marked: "69"; "" if there is none
}

const readView = `(() => {
	const run = document.querySelector('.run:not([hidden])'), row = run.querySelector('[aria-current]');
	return {
		status: document.getElementById('status').textContent,
		visibleSteps: [...run.querySelectorAll('.step')].filter(step => step.getClientRects().length > 0).length,
		currentStep: Number(row.cells[0].textContent),
		tableClock: row.cells[1].textContent,
		pictureClock: run.querySelector('.current .t').textContent,
		line: String(run.querySelector('.source .current')?.value ?? ''),
	};
})()`

// Every run opens at its end, and can be stepped from the beginning. The owner is that of the trace.
func TestEveryRunStepsToItsEnd(t *testing.T) {
	c, file, page := startLab(t)
	c.open(file, "")
	for _, r := range page.Runs() {
		require.LessOrEqual(t, len(r.Address()+"&beside=article2/setnx-expire&step=10"), 200)
		c.visit(r.Address())
		views := run[[]view](c, `(() => {
			const next = document.querySelector('[data-target=next]'), end = %[1]s;
			document.querySelector('[data-target=first]').click();
			const views = [%[1]s];
			while (next.ariaDisabled === 'false') {
				next.click();
				views.push(%[1]s);
			}
			if (JSON.stringify(end) !== JSON.stringify(views.at(-1))) throw Error('the run did not open at its end');
			return views;
		})()`, readView)
		steps := drawing.Steps(r.Trace)
		require.Len(t, views, len(steps), r.Address())
		line := "" // that sent the latest command
		for i, step := range steps {
			if _, number, found := strings.Cut(step.Source, ":"); found && step.Actor != "" {
				line = number
			}
			require.Equal(t, line, views[i].Line, "%s, step %d", r.Address(), i+1)
			current, owner := views[i], "The lock is free."
			if step.Owner != "" {
				owner = step.Owner + " holds the lock."
			}
			require.Contains(t, current.Status, fmt.Sprintf("Step %d of %d.", i+1, len(steps)), r.Address())
			require.True(t, strings.HasSuffix(current.Status, owner), "%s, step %d: %s", r.Address(), i+1, current.Status)
			require.Equal(t, []int{i + 1, i + 1}, []int{current.VisibleSteps, current.CurrentStep})
			require.Equal(t, current.TableClock, current.PictureClock)
		}
	}
	require.Empty(t, c.console)
}

// The page at a step does not depend on the keys that led to it, or on a reload.
func TestAStepLooksTheSameOnEveryPath(t *testing.T) {
	c, file, page := startLab(t)
	runs := page.Runs()
	random := rand.New(rand.NewPCG(1, 2))
	const readElements = `[...document.querySelectorAll('#controls, .run:not([hidden])')].flatMap(part => [part, ...part.querySelectorAll('*')]).map(element =>
		element.tagName + element.getAttributeNames().sort().map(name => element.getAttribute(name) && name + element.getAttribute(name)).filter(Boolean) +
		(element.childElementCount ? '' : element.textContent)).join('\n')`
	pages, compared := map[string]string{}, 0
	c.open(file, "")
	for range 25 {
		one := runs[random.IntN(8)]
		address := one.Address()
		if other := runs[random.IntN(8)]; other.Race == one.Race && other.Lock != one.Lock {
			address += "&beside=" + other.Lock
		}
		c.visit(address + "&step=1")
		for range 20 {
			c.press([]string{"ArrowRight", "ArrowRight", "ArrowRight", "ArrowLeft", "Home", "End", "!"}[random.IntN(7)])
			result := run[[2]string](c, `[location.hash, %s]`, readElements)
			address, elements := result[0], result[1]
			if before, known := pages[address]; known {
				compared++
				require.Equal(t, before, elements, address)
			}
			pages[address] = elements
		}
	}
	require.Greater(t, compared, 100)
	addresses := slices.Sorted(maps.Keys(pages))
	for _, i := range random.Perm(len(addresses))[:10] {
		address := addresses[i]
		c.open(file, address[1:])
		require.Equal(t, pages[address], run[string](c, readElements), "after a reload: %s", address)
	}
	require.Empty(t, c.console)
}

// Both pictures mark the step at which the runs diverge, from that step on.
func TestDivergenceIsMarked(t *testing.T) {
	c, file, _ := startLab(t)
	for _, step := range []int{8, 9} {
		c.open(file, fmt.Sprintf("race=gc-pause&lock=stage2_owner_token&beside=stage3_lua&step=%d", step))
		labels := run[int](c, `[...document.querySelectorAll('.part')].filter(label => label.getClientRects().length > 0).length`)
		require.Equal(t, map[int]int{8: 0, 9: 2}[step], labels)
		require.Equal(t, step == 9, strings.Contains(run[view](c, readView).Status, "The outcomes first differ at step 9."))
	}
}

// In a picture, no text overlaps another one or the border.
func TestTextsInPicturesAreReadable(t *testing.T) {
	c, file, _ := startLab(t)
	c.open(file, "")
	unreadable := run[[]string](c, `(() => {
		const unreadable = [];
		for (const { element, svg } of runs) {
			element.hidden = false;
			const frame = svg.getBoundingClientRect();
			const labels = [...svg.querySelectorAll('text')].map(label => ({ text: label.textContent, box: label.getBoundingClientRect() })).filter(({ box }) => box.width > 0);
			labels.forEach(({ text, box }, i) => {
				if (box.left < frame.left || box.right > frame.right || box.bottom > frame.bottom) unreadable.push(element.id + ': ' + text + ' leaves the picture');
				for (const other of labels.slice(i + 1)) {
					const width = Math.min(box.right, other.box.right) - Math.max(box.left, other.box.left);
					const height = Math.min(box.bottom, other.box.bottom) - Math.max(box.top, other.box.top);
					if (width > 1 && height > 3) unreadable.push(element.id + ': ' + text + ' | ' + other.text);
				}
			});
			element.hidden = true;
		}
		return unreadable;
	})()`)
	require.Empty(t, strings.Join(unreadable, "\n"))
}

// "Next race" leads through all highlights, and back to the opening one. Each is shown to its end.
func TestNextRaceLeadsThroughAllHighlights(t *testing.T) {
	c, file, page := startLab(t)
	c.open(file, "")
	const opening = 2 // gc-pause
	for i := range len(page.Highlights) + 1 {
		h := page.Highlights[(opening+i)%len(page.Highlights)]
		headings := run[[]string](c, `[...document.querySelectorAll('.highlight, .run h2')].filter(head => head.checkVisibility()).map(head => head.textContent)`)
		require.Equal(t, []string{h.Title, h.Runs[0].Name() + ": BROKEN", h.Runs[1].Name() + ": holds"}, headings)
		require.Equal(t, len(drawing.Steps(h.Runs[0].Trace)), run[view](c, readView).VisibleSteps)
		run[any](c, `new Promise(shown => {
			addEventListener('hashchange', () => shown(), { once: true });
			document.getElementById('next').click();
		})`)
	}
	require.Empty(t, c.console)
}

func TestThePageWorksWithTheKeyboard(t *testing.T) {
	c, file, _ := startLab(t)
	c.open(file, "")
	for focused := ""; focused != "#race=gc-pause&lock=stage2_owner_token"; focused = run[string](c, `document.activeElement.hash ?? ''`) {
		c.press("Tab")
	}
	c.press("Enter")
	run[any](c, `new Promise(shown => document.activeElement.matches('h2') ? shown() : addEventListener('hashchange', () => shown()))`)
	require.Equal(t, "gc-pause on stage2_owner_token: BROKEN", run[string](c, `document.activeElement.textContent`), "the heading has the focus, so that a screen reader reads it")
	c.press("!")
	require.Contains(t, run[view](c, readView).Status, "Step 9 of 9.")
	c.press("Home")
	require.Contains(t, run[view](c, readView).Status, "Step 1 of 9.")
}

// compareWith selects the nth other lock for a comparison.
func (c *chromium) compareWith(nth int) {
	c.t.Helper()
	run[any](c, `(() => {
		const select = document.getElementById('compare');
		select.selectedIndex = %d;
		select.dispatchEvent(new Event('change'));
	})()`, nth)
}

func TestAllRunsAreVisibleWithoutJavaScript(t *testing.T) {
	c, file, page := startLab(t)
	c.call("Emulation.setScriptExecutionDisabled", object{"value": true}, nil)
	c.load(file, "")
	for _, part := range []string{"h2", "p", "svg", "table"} {
		require.Equal(t, len(page.Runs())+shopCells, run[int](c, `[...document.querySelectorAll('.run')].filter(run => run.querySelector(%q).checkVisibility()).length`, part), part)
	}
	require.False(t, run[bool](c, `document.getElementById('controls').checkVisibility()`), "the buttons need JavaScript")
	links := run[[]string](c, `[...document.querySelectorAll('#races a, #shop a, #highlights .choice')].map(link => decodeURIComponent(link.hash.slice(1)))`)
	ids := run[[]string](c, `[...document.querySelectorAll('.run, .highlight')].map(element => decodeURIComponent(element.id))`)
	for _, link := range links {
		require.True(t, slices.Contains(ids, link), "a link leads nowhere: %s", link)
	}
}

// The script hides most runs. Until it starts, the browser must not spend time on their layout.
func TestOtherRunsAreHiddenWhileThePageLoads(t *testing.T) {
	c, file, page := startLab(t)
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	beforeScript, _, _ := strings.Cut(string(text), "<script>")
	require.NoError(t, os.WriteFile(file, []byte(beforeScript), 0o644))
	c.open(file, "")
	visible := run[int](c, `[...document.querySelectorAll('.run')].filter(run => run.checkVisibility()).length`)
	require.Equal(t, 2*len(page.Highlights), visible)
}

func TestAnUnjudgedLockHasAReason(t *testing.T) {
	run := report.Run{Lock: "new", Report: verdict.Report{Verdict: verdict.NotJudged, Reason: "DELEX is unknown", Trace: trace.Trace{{Actor: "A"}}}}
	page := report.Page{Orders: []report.Run{run}}
	require.Empty(t, page.Runs())
	text, err := os.ReadFile(write(t, page))
	require.NoError(t, err)
	require.Contains(t, string(text), "DELEX is unknown")
}

func TestThePageIsSmall(t *testing.T) {
	info, err := os.Stat(write(t, completePage(t)))
	require.NoError(t, err)
	require.Less(t, info.Size(), int64(2_000_000))
}
