package locktest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/appcheck"
	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/support/golden"
)

func boundsOf(options ...Option) appcheck.Bounds {
	s := defaultSettings()
	for _, option := range options {
		option.apply(&s)
	}
	return s.Bounds
}

func TestWordsOfResults(t *testing.T) {
	var out strings.Builder
	for _, length := range []time.Duration{time.Millisecond, time.Second, 10001 * time.Millisecond, 24 * time.Hour} {
		fmt.Fprintln(&out, describeNeeds(appcheck.Result{Pauses: []appcheck.Pause{{Process: "A", Length: length, AtStart: true}}}, boundsOf()))
	}
	lostReply := appcheck.Result{Faults: []faults.ID{faults.LoseReply}}
	several := appcheck.Result{
		Pauses: []appcheck.Pause{{Process: "A", Length: time.Hour, AtStart: true}, {Process: "B", Length: 5 * time.Second}},
		Faults: []faults.ID{faults.Crash, faults.CrashAfter},
	}
	fmt.Fprintln(&out, describeNeeds(appcheck.Result{}, boundsOf()))
	fmt.Fprintln(&out, describeNeeds(lostReply, boundsOf(Faults(1))))
	fmt.Fprintln(&out, describeNeeds(lostReply, boundsOf(Faults(1, LostReply))))
	fmt.Fprintln(&out, describeNeeds(several, boundsOf(Faults(2))))

	stoppedAfter := func(preemptions int) appcheck.Result {
		return appcheck.Result{Runs: 20_000, Steps: 300_012, Processes: 3, Stopped: true, Preemptions: preemptions}
	}
	outOfTime := stoppedAfter(2)
	outOfTime.OutOfTime = true
	noExpiry := appcheck.Result{Runs: 6, Processes: 2}
	for _, text := range []string{
		describePass(stoppedAfter(3), boundsOf()),
		describePass(noExpiry, triedBounds(noExpiry, boundsOf(MaxPause(time.Second)))),
		describePass(appcheck.Result{Runs: 9000, Processes: 2, FewerPauses: true}, boundsOf()),
		describePass(outOfTime, boundsOf()),
		describePass(appcheck.Result{Runs: 1234, Processes: 3}, boundsOf(Sample(time.Second))),
		describePass(appcheck.Result{Runs: 4, Processes: 3}, boundsOf(Sample(time.Second))),
		adviseFasterTest(appcheck.Result{Processes: 2}, boundsOf()),
		adviseFasterTest(appcheck.Result{Processes: 2, Sleeps: true}, boundsOf(Preemptions(1))),
		describeOmissions(appcheck.Result{FewerPauses: true, SkipsWakeUps: true, CutOff: true, FollowedFor: appcheck.FollowTime}),
		timeout{total: time.Minute, left: 50 * time.Second}.describe(outOfTime, boundsOf()),
		timeout{total: time.Minute, left: 50 * time.Second}.describe(outOfTime, boundsOf(Sample(time.Hour))),
		timeout{total: time.Minute, left: time.Second}.describe(outOfTime, boundsOf()),
		describeStop(stoppedAfter(1), boundsOf()),
		describeStop(stoppedAfter(-1), boundsOf(Faults(2))),
		describeStop(stoppedAfter(-1), boundsOf(Expiries(3))),
		describeStop(stoppedAfter(-1), boundsOf()),
	} {
		fmt.Fprint(&out, text, "\n\n")
	}

	p := newProgress(&out, "TestOrders", boundsOf())
	p.show(appcheck.Result{Runs: 1}) // too early
	p.shown = p.shown.Add(-progressInterval)
	p.show(stoppedAfter(1))
	p.show(stoppedAfter(2)) // too early again
	p.began = p.began.Add(-adviceAfter)
	for _, preemptions := range []int{1, 1, 2, 3, 0} { // each piece of advice appears once, even if the search starts over
		p.shown = p.shown.Add(-progressInterval)
		p.show(stoppedAfter(preemptions))
	}
	p = newProgress(&out, "TestOrders", boundsOf(Sample(time.Minute)))
	p.began, p.shown = p.began.Add(-adviceAfter), p.shown.Add(-progressInterval)
	p.show(appcheck.Result{Runs: 1234})
	p.shown = p.shown.Add(-progressInterval)
	p.show(appcheck.Result{Runs: 1234, Simplifying: true})
	golden.Require(t, "results", out.String())
}

func TestReplayNoticesAPauseBeyondMaxPause(t *testing.T) {
	result := appcheck.Result{Pauses: []appcheck.Pause{{Length: time.Millisecond}, {Length: time.Minute}}}
	require.True(t, exceedsMaxPause(result, boundsOf(MaxPause(time.Second))))
	require.False(t, exceedsMaxPause(result, boundsOf(MaxPause(time.Minute))))
	require.False(t, exceedsMaxPause(result, boundsOf()))
}

func TestOnlyAnOverdueRunNamesTimeLimit(t *testing.T) {
	for _, overdue := range []bool{true, false} {
		text := describeFailure(appcheck.Result{Failure: "no", Overdue: overdue}, call{})
		require.Equal(t, overdue, strings.Contains(text, "locktest.TimeLimit"), text)
	}
}
