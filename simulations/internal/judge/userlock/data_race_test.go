package userlock

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/childreport"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/ui/markdown"
)

const failedTest = "--- FAIL: TestLock (0.00s)\n    testing.go:1: race detected during execution of test\n"

func dataRaceReport(stacks string) string {
	return "==================\nWARNING: DATA RACE\n" + stacks + "\n==================\n"
}

func TestFirstDataRaceIsShownInFull(t *testing.T) {
	first := "Write by goroutine 7:" + strings.Repeat("\n  lock.go:12", 300)
	output := "printed by the lock" + dataRaceReport(first) + dataRaceReport("a later report") + failedTest
	_, e := new(executable).explainExit(childreport.Ending{}, output)
	for want, earlier := range map[verdict.Verdict][]findings.Finding{
		verdict.NotJudged: nil,
		verdict.Broken:    {{Race: "misdelete", Verdict: verdict.Broken, Invariant: oracle.Sound}},
	} {
		j := findings.Judged{Findings: earlier}
		j.ProcessEnded(e)
		c := Lock{}.Conclude(j.Printable())
		require.Equal(t, want, c.Verdict)
		for _, advice := range []string{adviceOf(c), markdown.Render(c.GuidanceInMarkdown()[0], false)} {
			require.Regexp(t, `WARNING: DATA RACE\n *Write by goroutine 7:(\n +lock.go:12){300}`, advice)
		}
		require.NotRegexp(t, "a later report|printed by|bug in the lab|Remove the cause", adviceOf(c))
	}
}

func TestDataRaceExplainsNoOtherExit(t *testing.T) {
	for want, test := range map[cause.Cause]struct {
		lock Lock
		end  string
	}{
		cause.SilentExit:     {Lock{}, ""},
		cause.EndedElsewhere: {Lock{}, failedTest + "panic: in a library\n"},
		cause.JudgeFailed:    {Lock{Program: "python3 adapter.py"}, failedTest}, // only the lab's code runs in the child
	} {
		_, e := (&executable{named: test.lock}).explainExit(childreport.Ending{}, dataRaceReport("stacks")+test.end)
		require.Equal(t, want, e.Cause)
	}
}
