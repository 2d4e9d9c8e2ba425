package findings

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/support/i18n"
)

func TestFirstCrashCountsMoreThanAReason(t *testing.T) {
	killed, refused := Exit{Cause: cause.Killed, Reason: "killed"}, Exit{Cause: cause.ProgramRefused, Reason: "refused"}
	stuck, silent := Exit{Cause: cause.Stuck}, Exit{Cause: cause.SilentExit}
	for _, test := range []struct {
		exits   []Exit
		decides Exit
		reason  string
	}{
		{[]Exit{killed, refused}, killed, "killed"},
		{[]Exit{stuck, silent}, stuck, ""},
		{[]Exit{killed, stuck, silent}, stuck, "killed"},
		{[]Exit{stuck, killed, refused}, stuck, "killed"},
	} {
		var j Judged
		for _, e := range test.exits {
			j.ProcessEnded(e)
		}
		require.Equal(t, Judged{Cause: test.decides.Cause, Crash: test.decides.Crash(), Reason: test.reason, Ended: test.decides}, j)
	}
}

func TestCrashOfAHandlerDoesNotBlameTheLock(t *testing.T) {
	t.Cleanup(func() { i18n.Use("") })
	for language, name := range map[string]string{"en": " handler", "zh": "你的代码"} {
		i18n.Use(language)
		for c := range crashes {
			j := Judged{}
			j.ProcessEnded(Exit{Cause: c, Culprit: cause.Handler, At: "a.go:4", Detail: "detail"})
			sentence, fatal := j.CrashParts()
			require.Contains(t, sentence, name, c)
			require.NotRegexp(t, `\block\b|锁`, j.Crash)
			require.Equal(t, c == cause.Fatal || c == cause.Exit, fatal != "", c)
		}
	}
}
