package conclusion

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/verdict"
)

func TestReplayHasTheRemarkOfTheJudgement(t *testing.T) {
	remarkOf := func(f findings.Finding, renews ...string) string {
		return Conclusion{Judged: findings.Judged{Renews: renews, Findings: []findings.Finding{f}}}.RemarkOfReplay()
	}
	rule := findings.Finding{Verdict: verdict.Broken, Cause: cause.PanicUnacquired, RuleName: "not held", Rule: "Unlock fails."}
	require.Contains(t, remarkOf(rule), "nil check")

	schedule := findings.Finding{}.With(verdict.Report{Verdict: verdict.Broken, Trace: trace.Trace{
		{Kind: trace.Lost, Actor: "A"},
		{Kind: trace.Failed, Actor: "A", Call: "Unlock", Conflict: trace.Conflict{Kind: trace.NotReleased}},
	}})
	require.Contains(t, remarkOf(schedule), "called Unlock again")
	require.Empty(t, remarkOf(schedule, "TryLock"), "the judge doesn't repeat the Unlock of a lock with a watchdog")

	schedule.Verdict = verdict.Holds
	require.Empty(t, remarkOf(schedule))
}
