package report_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/trace"
)

// These tests compare what the page says with what its runs show.

// everyPair is a list of all views with two runs of the same race.
const everyPair = `runs.flatMap(a => runs.filter(b => a.race && a !== b && a.race === b.race).map(b => viewAt([a, b], undefined, [])))`

// Before the moment at which the outcomes differ, both runs have the same owner whenever time passes. Afterwards, they don't.
func TestOutcomesFirstDifferWhereThePageSaysSo(t *testing.T) {
	c, file, _ := startLab(t)
	c.open(file, "race=overrun&lock=stage3_lua&beside=quorum")
	require.InDelta(t, 10, run[float64](c, `runs.find(run => run.element.id === 'race=overrun&lock=stage3_lua')
		.steps[currentView().rows[findDivergence(currentView())][0]].seconds`), 0.01)
	require.Empty(t, run[[]string](c, everyPair+`.filter(view => findDivergence(view) >= 0).filter(({ shown, rows }) => {
		const timeOf = row => Math.max(...row.map((i, side) => shown[side].steps[i]?.seconds ?? 0));
		const differAfter = time => new Set(shown.map(run => run.steps.findLast(step => step.seconds <= time)?.owner ?? '–')).size > 1;
		const at = timeOf(rows[findDivergence({ shown, rows })]), breaksAt = shown.find(run => run.broken).steps.at(-1).seconds;
		return at > breaksAt || (at < breaksAt && !differAfter(at)) || rows.map(timeOf).some(time => time < at && differAfter(time));
	}).map(({ shown }) => addressOf(shown))`))
}

func TestTwoShadedStepsAreTwo(t *testing.T) {
	c, file, _ := startLab(t)
	c.open(file, "")
	require.Empty(t, run[[]string](c, `runs.filter(({ element, svg }) =>
		element.textContent.includes('two shaded steps') !== (svg.querySelectorAll('.clash').length === 2)).map(run => run.element.id)`))
}

func TestLeaseExpiresOnAServerWhoseLeaseEndsThen(t *testing.T) {
	named := 0
	for _, r := range completePage(t).Runs() {
		rows := r.Picture().Rows
		for i, row := range rows {
			if row.Kind != trace.LeaseEnded || len(row.Nodes) < 2 {
				continue
			}
			node := max(0, slices.Index([]string{"1", "2", "3"}, row.Node))
			require.NotEmpty(t, rows[i-1].Nodes[node].Owner, r.Address())
			require.Empty(t, row.Nodes[node].Owner, r.Address())
			require.Equal(t, node > 0, strings.HasSuffix(row.Title(), "@"+row.Node), r.Address())
			named += min(node, 1)
		}
	}
	require.Positive(t, named)
}

func TestShopSaysIfARunLacksItsFault(t *testing.T) {
	c, file, _ := startLab(t)
	c.open(file, "")
	require.Empty(t, run[[]string](c, `runs.filter(run => run.handler && run.broken).filter(run => {
		const shows = { pause: /paused/, crash: /crashes/, failover: /failover/, commit: /delayed|no reply/ }[run.case] ?? /./;
		const intro = run.element.querySelector('p').textContent, hasFault = run.steps.some(step => shows.test(step.row.textContent));
		return intro.includes("doesn't even need") === hasFault || intro.includes('its own mutex') !== (run.handler === 'mutex');
	}).map(run => run.element.id)`))
}

// A lease expires in this run because the work is slow, and not because the search made it expire.
func TestShopSaysThatItForcedNoExpiry(t *testing.T) {
	c, file, _ := startLab(t)
	c.open(file, "case=slow&handler=stage3")
	text := run[string](c, `currentView().shown[0].element.textContent`)
	require.Contains(t, text, "expires")
	require.Contains(t, text, "The search covered no forced expiry")
}

func TestDeadConnectionSaysWhyItTestsItsPromise(t *testing.T) {
	c, file, _ := startLab(t)
	c.open(file, "race=dead-connection&lock=quorum")
	const reason = "a holder must not lose its lock just because one of its own renewals hangs"
	require.Contains(t, run[string](c, `document.body.innerText`), reason)
	require.Empty(t, run[[]string](c, `runs.filter(run => run.element.textContent.includes(%q) !== (run.race === 'dead-connection'))
		.map(run => run.element.id)`, reason))
}

// The wait begins when the first shaded step's command is sent, and ends at the second one.
func TestWaitsAddUp(t *testing.T) {
	c, file, page := startLab(t)
	c.open(file, "")
	checked := 0
	for _, r := range page.Runs() {
		waited := regexp.MustCompile(`waited ([\d.]+s), but its timeout`).FindStringSubmatch(r.Violation.Text)
		if waited == nil {
			continue
		}
		times := run[[]string](c, `runs.find(run => run.element.id === %q).steps.filter(step => step.group.matches('.clash'))
			.map(({ says, group }) => group.textContent.includes(says.match(/sent at [\d.]+s/)?.[0] ?? '') && says.match(/[\d.]+s/g).findLast(time =>
				says.includes('sent at ' + time) || !says.includes('sent at') && says.startsWith('At ' + time)))`, r.Address())
		begin, _ := time.ParseDuration(times[0])
		end, _ := time.ParseDuration(times[1])
		require.Equal(t, waited[1], trace.Seconds(end-begin), r.Address())
		checked++
	}
	require.Positive(t, checked)
}

func TestEqualTimesAreAtEqualHeights(t *testing.T) {
	c, file, _ := startLab(t)
	c.open(file, "")
	for _, width := range []int{1280, 800} {
		c.resize(width, 800)
		require.Empty(t, run[[]string](c, everyPair+`.filter(({ shown: [a, b] }) => a.name < b.name).filter(({ shown, rows }) => {
			navigate({ shown });
			const top = (side, i) => shown[side].steps[i].group.getScreenCTM().f;
			return rows.some(([a, b]) => a !== undefined && b !== undefined && Math.abs(top(0, a) - top(1, b)) > 1);
		}).map(({ shown }) => addressOf(shown))`), "%d pixels", width)
	}
}
