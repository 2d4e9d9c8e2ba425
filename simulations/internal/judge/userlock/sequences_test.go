package userlock

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/check/sequences"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/ui/commands"
)

// concludeBySequences judges a lock of flawedSubject by its sequences alone.
func concludeBySequences(t *testing.T, lock string, length int, promises ...oracle.Invariant) Conclusion {
	s := sessionFor(t, lock, promises...)
	s.Length, s.Bounds.Faults = length, 1
	s.examine()
	s.judge(s.kind.sequenceSteps(), false)
	return s.results.Conclude(s.Lock)
}

func TestViolationOfASequence(t *testing.T) {
	for lock, want := range map[string]struct {
		length      int
		consequence Consequence
	}{
		"hangs in a second use":          {3, Failure},
		"watchdog; renews only once":     {3, TwoHolders},
		"waits; succeeds at the limit":   {2, TwoHolders},
		"token of the process":           {4, TwoHolders},
		"token of the process; watchdog": {4, TwoHolders},
	} {
		t.Run(lock, func(t *testing.T) {
			if want.length > 2 {
				testlevel.Long(t)
			}
			c := concludeBySequences(t, lock, want.length)
			require.Equal(t, verdict.Broken, c.Verdict, c.Reason)
			worst := c.Violations[0]
			require.Equal(t, want.consequence, worst.Consequence(), worst.Run)
			require.NotEmpty(t, worst.Run.Trace)

			require.True(t, commands.IsSchedule(worst.Replay()), worst.Replay())
			again := sessionFor(t, lock)
			again.Schedule = worst.Replay()
			require.Equal(t, worst.Sentence(), concludeWithoutRules(again).Last().Sentence())
		})
	}
}

// The late copy of a DEL deletes any key, which is the bug that the races already report.
func TestResentReleaseAddsNoPromiseToTheVerdictsOfTheStages(t *testing.T) {
	for _, stage := range simulations.Stages()[:2] {
		result := sequences.Explore(t, stage, sequences.DefaultBounds(), nil)
		require.Equal(t, oracle.OwnerOnly, result.Violation.Invariant, "%s", result.Report)
	}
}

func TestPromisesLimitTheSequences(t *testing.T) {
	testlevel.Long(t)
	c := concludeBySequences(t, "watchdog; renews only once", 3, oracle.BoundedWait)
	require.Equal(t, verdict.Holds, c.Verdict, "%s %v", c.Reason, c.Broken)
	require.Equal(t, 3, c.Sequences[0].Length)
	tested, _ := c.sequenceScope()
	require.Contains(t, c.Tested, tested)
}

func TestInvalidSequenceIsRefused(t *testing.T) {
	s := sessionFor(t, "")
	s.Schedule = "Seq:a1.dance"
	require.Equal(t, verdict.NotOffered, concludeWithoutRules(s).Last().Verdict)
}

// Only a sequence calls Unlock before TryLock, among the steps before the rules.
func TestLockThatEndsTheProcessInASequence(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
	source := strings.Replace(lockWithToken("\"crypto/rand\"\n\t\"log\"", "rand.Text()"),
		"	return l.client.Eval(", "	if l.token == \"\" {\n		log.Fatal()\n	}\n	return l.client.Eval(", 1)
	lock := Lock{Folder: writeFolder(t, map[string]string{"lock.go": source}), Length: 2, Bounds: explorer.Bounds{Expiries: noExpiry}}
	together, err := BuildTogether(t.Context(), root, []Lock{lock})
	require.NoError(t, err)
	defer together.Remove()
	lock.Together = together

	c := conclude(t, lock)
	require.Equal(t, only(oracle.Sound), c.Broken)
	found := c.Violations[0]
	require.True(t, found.Sequences, found.Story)
	require.Contains(t, found.Story, "lock.go:31")
	require.Contains(t, found.Story, sequences.Calls(found.Replay()))
	require.NotEmpty(t, c.Rules, "the judge continues after that")

	lock.Schedule = found.Replay()
	require.Equal(t, found.Story, conclude(t, lock).Last().Story)
}

// No race of the lab has goroutines of one process any more, but a scenario of a user may.
func TestScenarioInOneProcessSharesThePackage(t *testing.T) {
	scenario := world.Scenario{About: oracle.OwnerOnly, Story: func(w *world.World) {
		w.A.TryLock(world.TTL)
		w.LetLeaseEnd()
		w.B.TryLock(world.TTL)
		w.A.Unlock()
	}}
	for oneProcess, want := range map[bool]verdict.Verdict{false: verdict.Holds, true: verdict.Broken} {
		scenario.OneProcess = oneProcess
		simulations.Play(t, scenario, flawedSubject("token of the process")).Require(t, want, oracle.OwnerOnly)
	}
}

func TestStage5IsAboutALateRenewal(t *testing.T) {
	run := trace.Trace{{Kind: trace.ArrivedLate}, {Conflict: trace.Conflict{Kind: trace.NotReleased}}}
	violation := Finding{Sequences: true, Verdict: verdict.Broken, Invariant: oracle.NoOrphan, Run: &verdict.Report{Trace: run}}
	require.Equal(t, "5", Conclusion{Judged: Judged{Renews: []string{"TryLock"}}}.Solution(violation))
}

// Stage 5 is about renewal, which this lock does not need.
func TestNoStageIsAboutASequenceOfALockWithoutAWatchdog(t *testing.T) {
	violation := Finding{Sequences: true, Verdict: verdict.Broken, Invariant: oracle.Exclusion}
	require.Empty(t, Conclusion{}.Solution(violation))
	require.Equal(t, "5", Conclusion{Judged: Judged{Renews: []string{"TryLock"}}}.Solution(violation))
}

func TestInheritedTTLHasARemarkInsteadOfAStage(t *testing.T) {
	run := trace.Trace{{Conflict: trace.Conflict{Kind: trace.OutlivesOwner}}}
	violation := Finding{Sequences: true, Verdict: verdict.Broken, Invariant: oracle.NoOrphan, Run: &verdict.Report{Trace: run}}
	require.Equal(t, Blocked, violation.Consequence())
	require.Empty(t, Conclusion{}.Solution(violation))
	require.NotEmpty(t, violation.Remark())

	violation.Sequences = false // a crash in a race
	require.NotEmpty(t, Conclusion{}.Solution(violation))
	require.Empty(t, violation.Remark())
}
