package locktest

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/appcheck"
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/golden"
	"redislocklab/simulations/internal/support/i18n"
)

// messagesWithOne returns every message of Explore that has a count, with 1 for each.
func messagesWithOne() string {
	one := appcheck.Result{Runs: 1, Steps: 1, Processes: 1}
	cutShort, fewerPauses := one, one
	cutShort.Stopped, fewerPauses.FewerPauses = true, true
	search, sample := boundsOf(MaxSteps(1), Faults(1, Crash), Preemptions(1)), boundsOf(Sample(time.Second))
	limit := timeout{total: time.Minute, left: time.Minute}

	var out strings.Builder
	for _, bounds := range []appcheck.Bounds{search, sample} {
		p := newProgress(&out, "TestOrders", bounds)
		p.shown = p.shown.Add(-progressInterval)
		p.show(one)
	}
	return out.String() + strings.Join([]string{
		describePass(one, search),
		describePass(fewerPauses, search),
		describePass(cutShort, search),
		describePass(one, sample),
		describeStop(cutShort, search),
		limit.describe(one, search),
		limit.describe(one, sample),
	}, "\n\n") + "\n"
}

func TestCountsOfOne(t *testing.T) {
	t.Cleanup(func() { i18n.Use("") })
	require.NotRegexp(t, `\b1\s+(random\s+)?(runs|steps|processes|expiries|faults|preemptions)\b`, messagesWithOne())
	require.Regexp(t, `1 schedule$`, describe(findings.Finding{Bounds: &explorer.Bounds{}, Verdict: verdict.Holds, Schedules: 1}))
	for _, language := range []string{"en", "zh"} {
		i18n.Use(language)
		text := messagesWithOne()
		requireFits(t, logColumns, text)
		golden.Require(t, "one."+language, text)
	}
}
