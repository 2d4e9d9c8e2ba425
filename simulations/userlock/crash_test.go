package userlock

import (
	"testing"

	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/parent"

	"github.com/stretchr/testify/require"
)

// The judge's own test fails if a run does not repeat. That says nothing about the lock, whatever the test is called.
func TestExplainAFailedTest(t *testing.T) {
	for _, test := range []string{"TestJudge", "TestLock"} {
		printed, e := new(executable).explainExit(parent.Ending{}, "printed\n--- FAIL: "+test+" (0.00s)\n")
		require.Equal(t, "printed\n", printed)
		require.Equal(t, cause.Irreproducible, e.cause)
		require.NotEmpty(t, e.reason)
		require.Empty(t, e.crash())
	}
}

func TestCrashOfAHandlerDoesNotBlameTheLock(t *testing.T) {
	t.Cleanup(func() { i18n.Use("") })
	for language, name := range map[string]string{"en": " handler", "zh": "你的代码"} {
		i18n.Use(language)
		for _, c := range []cause.Cause{
			cause.Fatal, cause.Exit, cause.SilentExit, cause.Deadlock, cause.BlockedGoroutine, cause.OpenSubscription, cause.OutOfMemory, cause.Stuck,
		} {
			j := Judged{}
			j.processEnded(exit{cause: c, culprit: cause.Handler, at: "a.go:4", detail: "detail"})
			sentence, fatal := j.CrashParts()
			require.Contains(t, sentence, name, c)
			require.NotRegexp(t, `\block\b|锁`, j.Crash)
			require.Equal(t, c == cause.Fatal || c == cause.Exit, fatal != "", c)
		}
	}
}
