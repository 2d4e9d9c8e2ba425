package examine_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/examine"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/testlevel"
)

// decisions lists all that the judge has decided about a lock, without any sentence.
func decisions(c conclusion.Conclusion) []string {
	all := []string{fmt.Sprintln(c.Verdict, c.Cause, c.Broken, c.Kept, c.Incomplete, c.RealTime != "",
		len(c.Tested), len(c.NotTested), len(c.Assumptions), len(c.Guidance))}
	for _, f := range c.Findings {
		all = append(all, fmt.Sprintln(f.Race, f.RuleName, f.Verdict, f.Cause, f.Invariant, conclusion.Remark(f) != ""))
	}
	return all
}

// In Chinese, each sentence has other words, in the parent and in the child. So a decision that reads one would differ.
func TestVerdictDoesNotDependOnWording(t *testing.T) {
	testlevel.Long(t)
	t.Cleanup(func() { i18n.Use("") })
	const release = `return l.c.Eval(ctx, "` + examine.ReleaseScript + `", []string{l.key}, l.token).Err()`
	// Only a rule uses a second name.
	inRule := func(code string) userlock.Lock {
		return lockInGo(t, `if strings.Contains(l.key, ", another") { `+code+` }; `+setNX, release)
	}
	inUnlock := func(code string) userlock.Lock { return lockInGo(t, setNX, code+"; "+release) }
	for name, test := range map[string]struct {
		lock    userlock.Lock
		verdict verdict.Verdict
		cause   cause.Cause // of the lock, or of one step
	}{
		"a panic in a rule":       {inRule(`panic("no")`), verdict.Broken, cause.Panic},
		"a crash in a rule":       {inRule(`go panic("no"); time.Sleep(time.Second)`), verdict.Broken, cause.Fatal},
		"an exit in a rule":       {inRule(`log.Fatal("no")`), verdict.Broken, cause.Exit},
		"an exit in a race":       {inUnlock(`log.Fatal("no")`), verdict.Broken, cause.Exit},
		"a call that hangs":       {inUnlock(`select {}`), verdict.Broken, ""},
		"a lock that never works": {lockInGo(t, "return false, nil", release), verdict.Broken, cause.CannotAcquire},
		"its own client":          {inUnlock(`redis.NewClient(&redis.Options{Network: "unix", Addr: "none"})`), verdict.NotJudged, cause.OwnConnection},
		"a missing feature": {
			inUnlock(`if l.c.Eval(ctx, "cmsgpack.pack(1) return 1", nil).Err() != nil { log.Fatal("no") }`),
			verdict.NotJudged, cause.MissingFeature,
		},
		"a program that exits": {programWith(t, "exit"), verdict.NotJudged, cause.ProgramRefused},
	} {
		t.Run(name, func(t *testing.T) {
			test.lock.Bounds = explorer.Bounds{Expiries: noExpiry}
			i18n.Use("en")
			english := concludeLock(t, test.lock)
			i18n.Use("zh")
			chinese := concludeLock(t, test.lock)

			require.Equal(t, test.verdict, english.Verdict, english.Reason)
			causes := []cause.Cause{english.Cause}
			for _, f := range english.Findings {
				causes = append(causes, f.Cause)
			}
			require.Contains(t, causes, test.cause)
			require.Equal(t, decisions(english), decisions(chinese))
			require.NotEqual(t, fmt.Sprint(english.Reason, english.Guidance), fmt.Sprint(chinese.Reason, chinese.Guidance))
		})
	}
}
