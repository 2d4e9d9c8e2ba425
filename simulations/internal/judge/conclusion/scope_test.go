package conclusion

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/simulator/verdict"
)

func TestReentryIsShownWithEveryVerdict(t *testing.T) {
	for _, v := range []verdict.Verdict{verdict.Holds, verdict.Broken, verdict.NotJudged} {
		c := Conclusion{Verdict: v, Judged: findings.Judged{Findings: []findings.Finding{}, Reentrant: true}}
		c.Assumptions = c.assumptions()
		require.Equal(t, 1, strings.Count(fmt.Sprint(c.Scope()), "can acquire the lock again"), v)
	}
}

// The judge fails a whole script, so it cannot see what the script does with the error of one command.
func TestAPassNamesErrorsInsideAScriptAsNotTested(t *testing.T) {
	for _, v := range []verdict.Verdict{verdict.Holds, verdict.Broken} {
		notTested := strings.Join(Conclusion{Verdict: v}.notTested(), " ")
		require.Equal(t, v == verdict.Holds, strings.Contains(notTested, "inside a script"), v)
	}
}

func TestUntestedInterleavingsAreNamed(t *testing.T) {
	for v, which := range map[verdict.Verdict]string{verdict.Stopped: "reached its limit", verdict.NotJudged: "other than those of the races"} {
		c := Conclusion{Verdict: verdict.Broken, Judged: findings.Judged{Findings: []findings.Finding{{Bounds: &explorer.Bounds{}, Verdict: v}}}}
		c.sortFindings()
		require.Contains(t, c.notTested()[0], which)
	}
}
