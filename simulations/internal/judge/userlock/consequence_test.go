package userlock

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/sequences"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

// The stage that is named for the violation of a sequence holds in a typical sequence of that kind.
func TestSolutionOfSequence(t *testing.T) {
	for _, test := range []struct {
		sequence string
		broken   oracle.Invariant
		renews   []string
		stage    int
	}{
		{"Seq:a1.try,wait,b1.try,a1.unlock", oracle.OwnerOnly, nil, 2},
		{"Seq:a1.try,a1.unlock,a1.try,wait", oracle.Exclusion, []string{"TryLock"}, 5},
	} {
		c := Conclusion{Judged: Judged{Renews: test.renews}}
		require.Equal(t, strconv.Itoa(test.stage), c.Solution(Finding{Sequences: true, Verdict: verdict.Broken, Invariant: test.broken}))
		report, err := sequences.Replay(t, simulations.Stages()[test.stage-1], sequences.DefaultBounds(), test.sequence)
		require.NoError(t, err)
		require.Equal(t, verdict.Holds, report.Verdict, "%s", report)
	}
}

// The explorer loses each command of Unlock in turn, and does not call it again.
func TestWatchdogMustNotOutliveAFailedUnlock(t *testing.T) {
	explore := func(lock string) Finding {
		s := sessionFor(t, lock)
		s.Bounds.Actors, s.Bounds.Faults = 1, 1
		s.examine()
		return s.explore(explorationOf(s.firstBounds()))
	}
	require.Equal(t, verdict.Holds, explore("watchdog").Verdict)

	const lock = "watchdog; stops after the release"
	found := explore(lock)
	require.Equal(t, oracle.NoOrphan, found.Invariant, found.Run)
	require.Equal(t, Blocked, found.Consequence(), found.Run)

	again := sessionFor(t, lock)
	again.Schedule, again.Bounds.Actors = found.Replay(), 1
	require.Equal(t, found.Sentence(), concludeWithoutRules(again).Last().Sentence())
}

func TestFailedUnlockIsExplainedByTheSimplestRun(t *testing.T) {
	testlevel.Long(t)
	s := sessionFor(t, "watchdog; stops after the release; never stops after an error")
	s.Length, s.Bounds.Actors, s.Bounds.Expiries, s.Bounds.Faults = 2, 1, 1, 1
	s.examine()
	explored := s.explore(explorationOf(s.firstBounds()))
	s.judge(s.kind.sequenceSteps(), false)
	sequence := s.results.Last()
	for _, f := range []Finding{explored, sequence} {
		require.True(t, f.renewsAfterFailedUnlock(), "%s %s: %s\n%s", f.Step, f.Verdict, f.Reason, f.Run)
		require.NotEmpty(t, f.Remark())
	}

	shown := func() string {
		return Judged{Findings: []Finding{explored, sequence}}.Conclude(s.Lock).Violations[0].Replay()
	}
	require.Equal(t, explored.Replay(), shown())
	explored.Run.Trace = append(trace.Trace{{Kind: trace.Entered, Actor: "B"}}, explored.Run.Trace...)
	require.Equal(t, sequence.Replay(), shown())
}

func TestKeyWithoutTTLIsNotBlamedOnAWatchdog(t *testing.T) {
	run := trace.Trace{
		{Kind: trace.Failed, Actor: "A", Call: "Unlock", Owner: "A"},
		{Owner: "A", Conflict: trace.Conflict{Kind: trace.NeverExpires}},
	}
	require.Empty(t, Finding{Run: &verdict.Report{Trace: run}}.Remark())
}

// Time can pass between any two renewals of such a watchdog, but no call is endless.
func TestWatchdogAfterAFailedUnlockBreaksOnlyNoOrphan(t *testing.T) {
	testlevel.Long(t)
	for promise, want := range map[oracle.Invariant]verdict.Verdict{oracle.NoOrphan: verdict.Broken, oracle.OwnerOnly: verdict.Holds} {
		s := sessionFor(t, "watchdog; stops after the release", promise)
		s.Bounds.Actors, s.Bounds.Expiries, s.Bounds.Faults = 1, 1, 1
		s.examine()
		s.explore(explorationOf(s.firstBounds())).Run.Require(t, want, promise)
	}
}
