package conclusion

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/ui/commands"
)

func TestEachCauseGetsItsNextStep(t *testing.T) {
	const reason = "it cannot be judged"
	for why, step := range nextSteps {
		exploration := findings.Finding{Bounds: &explorer.Bounds{}, Verdict: verdict.NotJudged, Cause: why, Reason: reason}
		for _, judged := range []findings.Judged{{Cause: why, Reason: reason}, {Findings: []findings.Finding{exploration}}} {
			require.Equal(t, []string{step}, Of(judged, "mine", "mine", false).Guidance, why)
		}
	}
}

func TestReasonsOfTheConclusionHaveTheirOwnNextStep(t *testing.T) {
	exploration := func(v verdict.Verdict) []findings.Finding {
		return []findings.Finding{{Bounds: &explorer.Bounds{}, Verdict: v, Invariant: oracle.Exclusion, Checked: only(oracle.Told)}}
	}
	for why, judged := range map[cause.Cause]findings.Judged{
		cause.SkippedSteps:     {Incomplete: true},
		cause.TooManySchedules: {Findings: exploration(verdict.Stopped)},
		cause.OtherPromise:     {Findings: exploration(verdict.Broken)},
	} {
		c := Of(judged, "", "", true)
		require.Equal(t, []string{nextSteps[why]}, c.Guidance, why)
	}
}

// A watchdog that never renews looks like none, and only the lock's author knows that it should have one.
func TestAdviceSaysWhetherARenewalWasSeen(t *testing.T) {
	for _, renews := range [][]string{nil, {"TryLock"}, {"Lock"}} {
		for _, longWork := range []verdict.Verdict{verdict.Holds, verdict.NotJudged} {
			c := Conclusion{Judged: findings.Judged{Renews: renews}, Verdict: verdict.Holds, Races: []findings.Finding{{Race: "long-work", Verdict: longWork}}}
			advice := strings.Join(c.GuidanceInMarkdown(), "\n")
			require.Equal(t, renews == nil, strings.Contains(advice, "\nThe judge saw no renewal. "), advice)
		}
	}
}

func TestNextStepsNameExistingPages(t *testing.T) {
	for why, step := range nextSteps {
		for _, page := range regexp.MustCompile(`simulations/\S+\.md`).FindAllString(step, -1) {
			require.FileExists(t, "../../../../"+page, why)
		}
	}
}

func TestAProgramIsNotToldToReturnNil(t *testing.T) {
	judged := findings.Judged{Findings: []findings.Finding{{RuleName: RuleRefusal, Verdict: verdict.Broken, Cause: cause.RefusalIsError}}}
	require.Contains(t, Of(judged, "", commands.Program("python3 adapter.py"), false).Guidance[0], "return `false` instead")
}
