package examine

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

// The explorer loses each command of Unlock in turn, and does not call it again.
func TestWatchdogMustNotOutliveAFailedUnlock(t *testing.T) {
	explore := func(lock string) findings.Finding {
		s := sessionFor(t, lock)
		s.Bounds.Actors, s.Bounds.Faults = 1, 1
		s.examine()
		return s.explore(explorationOf(s.firstBounds()))
	}
	require.Equal(t, verdict.Holds, explore("watchdog").Verdict)

	const lock = "watchdog; stops after the release"
	found := explore(lock)
	require.Equal(t, oracle.NoOrphan, found.Invariant, found.Run)
	require.Equal(t, conclusion.Blocked, conclusion.ConsequenceOf(found), found.Run)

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
	for _, f := range []findings.Finding{explored, sequence} {
		require.Contains(t, conclusion.Remark(f), "the watchdog keeps renewing", "%s %s: %s\n%s", f.Step, f.Verdict, f.Reason, f.Run)
	}

	shown := func() string {
		return s.conclude(findings.Judged{Findings: []findings.Finding{explored, sequence}}).Violations[0].Replay()
	}
	require.Equal(t, explored.Replay(), shown())
	explored.Run.Trace = append(trace.Trace{{Kind: trace.Entered, Actor: "B"}}, explored.Run.Trace...)
	require.Equal(t, sequence.Replay(), shown())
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
