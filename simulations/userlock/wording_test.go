package userlock

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/explorer"
	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/verdict"
)

// decisions lists all that the judge has decided about a lock, without any sentence.
func decisions(c Conclusion) []string {
	all := []string{fmt.Sprintln(c.Verdict, c.Cause, c.Broken, c.Kept, c.Incomplete, c.RealTime != "",
		len(c.Tested), len(c.NotTested), len(c.Assumptions), len(c.Guidance))}
	for _, f := range c.Findings {
		all = append(all, fmt.Sprintln(f.Race, f.RuleName, f.Verdict, f.Cause, f.Invariant, f.Remark() != ""))
	}
	return all
}

// In Chinese, each sentence has other words, in the parent and in the child. So a decision that reads one would differ.
func TestVerdictDoesNotDependOnWording(t *testing.T) {
	testlevel.Normal(t)
	t.Cleanup(func() { i18n.Use("") })
	const release = `return l.c.Eval(ctx, "` + releaseScript + `", []string{l.key}, l.token).Err()`
	// Only a rule uses a second name.
	inRule := func(code string) Lock {
		return lockInGo(t, `if strings.Contains(l.key, ", another") { `+code+` }; `+setNX, release)
	}
	inUnlock := func(code string) Lock { return lockInGo(t, setNX, code+"; "+release) }
	for name, test := range map[string]struct {
		lock    Lock
		verdict verdict.Verdict
		cause   cause.Cause // of the lock, or of one step
		normal  bool        // judge the lock at the normal level, too
	}{
		"a panic in a rule":       {inRule(`panic("no")`), verdict.Broken, cause.Panic, true},
		"a crash in a rule":       {inRule(`go panic("no"); time.Sleep(time.Second)`), verdict.Broken, cause.Fatal, false},
		"an exit in a rule":       {inRule(`log.Fatal("no")`), verdict.Broken, cause.Exit, false},
		"an exit in a race":       {inUnlock(`log.Fatal("no")`), verdict.Broken, cause.Exit, false},
		"a call that hangs":       {inUnlock(`select {}`), verdict.Broken, "", false},
		"a lock that never works": {lockInGo(t, "return false, nil", release), verdict.Broken, cause.CannotAcquire, false},
		"its own client":          {inUnlock(`redis.NewClient(&redis.Options{Network: "unix", Addr: "none"})`), verdict.NotJudged, cause.OwnConnection, false},
		"a missing feature": {
			inUnlock(`if l.c.Eval(ctx, "cmsgpack.pack(1) return 1", nil).Err() != nil { log.Fatal("no") }`),
			verdict.NotJudged, cause.MissingFeature, false,
		},
		"a program that exits": {programWith(t, "exit"), verdict.NotJudged, cause.ProgramRefused, true},
	} {
		t.Run(name, func(t *testing.T) {
			if !test.normal {
				testlevel.Long(t)
			}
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
