package conclusion

import (
	"maps"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/check/sequences"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
)

// Stage 1 does not keep owner-only.
func TestOwnerOnlyIsNotSentToStage1(t *testing.T) {
	for _, kind := range []trace.ConflictKind{trace.KeyDeleted, trace.KeyOverwritten, trace.ShortLease} {
		run := &verdict.Report{Trace: trace.Trace{{Conflict: trace.Conflict{Kind: kind}}}}
		require.Equal(t, "3", Conclusion{}.Solution(findings.Finding{Verdict: verdict.Broken, Invariant: oracle.OwnerOnly, Run: run}), kind)
	}
}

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
		c := Conclusion{Judged: findings.Judged{Renews: test.renews}}
		require.Equal(t, strconv.Itoa(test.stage), c.Solution(findings.Finding{Sequences: true, Verdict: verdict.Broken, Invariant: test.broken}))
		report, err := sequences.Replay(t, simulations.Stages()[test.stage-1], sequences.DefaultBounds(), test.sequence)
		require.NoError(t, err)
		require.Equal(t, verdict.Holds, report.Verdict, "%s", report)
	}
}

func TestKeyWithoutTTLIsNotBlamedOnAWatchdog(t *testing.T) {
	run := trace.Trace{
		{Kind: trace.Failed, Actor: "A", Call: "Unlock", Owner: "A"},
		{Owner: "A", Conflict: trace.Conflict{Kind: trace.NeverExpires}},
	}
	require.Empty(t, Remark(findings.Finding{Run: &verdict.Report{Trace: run}}))
}

func TestStage5IsAboutALateRenewal(t *testing.T) {
	run := trace.Trace{{Kind: trace.ArrivedLate}, {Conflict: trace.Conflict{Kind: trace.NotReleased}}}
	violation := findings.Finding{Sequences: true, Verdict: verdict.Broken, Invariant: oracle.NoOrphan, Run: &verdict.Report{Trace: run}}
	require.Equal(t, "5", Conclusion{Judged: findings.Judged{Renews: []string{"TryLock"}}}.Solution(violation))
}

// Stage 5 is about renewal, which this lock does not need.
func TestNoStageIsAboutASequenceOfALockWithoutAWatchdog(t *testing.T) {
	violation := findings.Finding{Sequences: true, Verdict: verdict.Broken, Invariant: oracle.Exclusion}
	require.Empty(t, Conclusion{}.Solution(violation))
	require.Equal(t, "5", Conclusion{Judged: findings.Judged{Renews: []string{"TryLock"}}}.Solution(violation))
}

func TestInheritedTTLHasARemarkInsteadOfAStage(t *testing.T) {
	run := trace.Trace{{Conflict: trace.Conflict{Kind: trace.OutlivesOwner}}}
	violation := findings.Finding{Sequences: true, Verdict: verdict.Broken, Invariant: oracle.NoOrphan, Run: &verdict.Report{Trace: run}}
	require.Equal(t, Blocked, ConsequenceOf(violation))
	require.Empty(t, Conclusion{}.Solution(violation))
	require.NotEmpty(t, Remark(violation))

	violation.Sequences = false // a crash in a race
	require.NotEmpty(t, Conclusion{}.Solution(violation))
	require.Empty(t, Remark(violation))
}

func TestRulesOnWhichADecisionDependsExist(t *testing.T) {
	var names []string
	for _, rule := range contract.Rules(simulations.Stages()[4]) {
		names = append(names, rule.Name)
	}
	require.Contains(t, names, ruleNoConnection)
	require.Subset(t, names, slices.Collect(maps.Keys(solutionByRule)))
}

// The explorer and a general rule both call Unlock without an acquisition.
func TestPanicOfAnUnacquiredLockHasTheSameRemarkInARule(t *testing.T) {
	explored := findings.Finding{Verdict: verdict.Broken, Cause: cause.PanicUnacquired}
	rule := explored
	rule.RuleName, rule.Rule = "not held", "Unlock returns an error."
	require.Contains(t, Remark(explored), "nil check")
	require.Equal(t, Remark(explored), Remark(asViolation(rule)))
}
