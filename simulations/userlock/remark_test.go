package userlock

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/trace"
	"redislocklab/simulations/translate"
	"redislocklab/simulations/verdict"
)

func TestRemark(t *testing.T) {
	require.Empty(t, Finding{}.Remark())
	require.Empty(t, Finding{Run: &verdict.Report{Trace: trace.Trace{{Call: "Unlock"}}}}.Remark())
	remark := Finding{Run: &verdict.Report{Trace: trace.Trace{{Call: trace.UnlockWithEndedContext}}}}.Remark()
	require.Contains(t, remark, "context.WithoutCancel")
	require.NotEqual(t, remark, translate.InChinese(remark), "missing in chinese.go")
}

func TestViolationOfRuleNamesItsPromise(t *testing.T) {
	f := Finding{Verdict: verdict.Broken, Rule: "Another call works.", Admitted: true, Message: "TryLock: expected false, got true\n"}
	require.Equal(t, "exclusion: TryLock: expected false, got true.\n", f.asViolation().Story)
	require.Contains(t, translate.InChinese("exclusion: TryLock while it is held: expected false, got true."), "TryLock 却返回")
}
