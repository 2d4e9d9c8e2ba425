package userlock

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/locks"
)

func TestConclude(t *testing.T) {
	exploration := func(v verdict.Verdict, broken oracle.Invariant, checked ...oracle.Invariant) Finding {
		return Finding{Bounds: &explorer.Bounds{}, Verdict: v, Invariant: broken, Checked: checked}
	}
	race := func(name string, broken oracle.Invariant) Finding {
		return Finding{Race: name, Verdict: verdict.Broken, Invariant: broken}
	}
	type promises = []oracle.Invariant
	for name, test := range map[string]struct {
		judged       Judged
		verdict      verdict.Verdict
		reason       string
		kept, broken promises
	}{
		"a race breaks what is not promised": {
			judged:  Judged{Findings: []Finding{race("overrun", oracle.Exclusion), race("failover", oracle.OwnerOnly), exploration(verdict.Holds, "", oracle.OwnerOnly, oracle.Told)}},
			verdict: verdict.Holds, kept: promises{oracle.OwnerOnly, oracle.Told},
		},
		"a race breaks a promise": {
			judged:  Judged{Findings: []Finding{race("partition", oracle.Told), exploration(verdict.Holds, "", oracle.OwnerOnly, oracle.Told)}},
			verdict: verdict.Broken, kept: promises{oracle.OwnerOnly}, broken: promises{oracle.Told},
		},
		"explored again without the broken promise": {
			judged: Judged{Findings: []Finding{exploration(verdict.Broken, oracle.Told, oracle.OwnerOnly, oracle.Told),
				exploration(verdict.Holds, "", oracle.OwnerOnly)}},
			verdict: verdict.Broken, kept: promises{oracle.OwnerOnly}, broken: promises{oracle.Told},
		},
		"two broken promises": {
			judged:  Judged{Findings: []Finding{race("partition", oracle.Told), exploration(verdict.Broken, oracle.OwnerOnly, oracle.OwnerOnly, oracle.Told)}},
			verdict: verdict.Broken, broken: promises{oracle.OwnerOnly, oracle.Told},
		},
		"a race that is not judged hides no violation": {
			judged: Judged{Findings: []Finding{{Race: "misdelete", Verdict: verdict.NotJudged, Reason: "HPEXPIRE is unknown"},
				exploration(verdict.Broken, oracle.Told, oracle.OwnerOnly, oracle.Told)}},
			verdict: verdict.Broken, reason: "HPEXPIRE is unknown", broken: promises{oracle.Told},
		},
		"a general rule that is not judged": {
			judged: Judged{Findings: []Finding{exploration(verdict.Holds, "", oracle.OwnerOnly),
				{RuleName: "two names", Verdict: verdict.NotJudged, Reason: "it waits for a mutex"}}},
			verdict: verdict.NotJudged, reason: "it waits for a mutex",
		},
		"skipped steps": {
			judged:  Judged{Incomplete: true, Findings: []Finding{exploration(verdict.Holds, "", oracle.OwnerOnly)}},
			verdict: verdict.NotJudged, reason: "the judge skipped some steps",
		},
		"a program that ends, after races that hold": {
			judged: Judged{Reason: "the program has ended", Promises: promises{oracle.OwnerOnly},
				Findings: []Finding{{Race: "misdelete", OnServer: true, Verdict: verdict.Holds}, {Race: "partition", OnServer: true}}},
			verdict: verdict.NotJudged, reason: "the program has ended",
		},
		"a server does not replace an exploration of a lock that can be simulated": {
			judged: Judged{Findings: []Finding{
				{Race: "misdelete", Verdict: verdict.Holds}, {Race: "handoff", OnServer: true, Verdict: verdict.Holds},
				{Bounds: &explorer.Bounds{}, Verdict: verdict.NotJudged, Reason: "the lock is random"},
			}},
			verdict: verdict.NotJudged, reason: "the lock is random",
		},
		"a race about a promise is not judged": {
			judged: Judged{Findings: []Finding{{Race: "gc-pause", Verdict: verdict.NotJudged, Reason: "no fault"},
				exploration(verdict.Holds, "", oracle.OwnerOnly)}},
			verdict: verdict.NotJudged, reason: "no fault",
		},
		"a race about something else is not judged": {
			judged: Judged{Findings: []Finding{{Race: "partition", Verdict: verdict.NotJudged, Reason: "no fault"},
				exploration(verdict.Holds, "", oracle.OwnerOnly)}},
			verdict: verdict.Holds, kept: promises{oracle.OwnerOnly},
		},
		"a convention that is not judged": {
			judged: Judged{Findings: []Finding{exploration(verdict.Holds, "", oracle.OwnerOnly),
				{RuleName: "busy", Convention: true, Verdict: verdict.NotJudged, Reason: "it waits for a mutex"}}},
			verdict: verdict.Holds, kept: promises{oracle.OwnerOnly},
		},
		"too many interleavings": {
			judged:  Judged{Findings: []Finding{exploration(verdict.Stopped, "", oracle.OwnerOnly)}},
			verdict: verdict.NotJudged, reason: "there are too many interleavings; ACTORS=2 FAULTS=0 tries them all, which may take a long time",
		},
		"a crash":  {judged: Judged{Crash: "It ends the process."}, verdict: verdict.Broken, broken: promises{oracle.Sound}},
		"a reason": {judged: Judged{Reason: "it opens a connection"}, verdict: verdict.NotJudged, reason: "it opens a connection"},
	} {
		c := test.judged.Conclude(Lock{Folder: "x"})
		require.Equal(t, test.verdict, c.Verdict, name)
		require.Equal(t, test.reason, c.Reason, name)
		require.Equal(t, test.kept, c.Kept, name)
		require.Equal(t, test.broken, c.Broken, name)
	}
}

func TestViolationOfRuleNamesItsPromise(t *testing.T) {
	f := Finding{Verdict: verdict.Broken, Rule: "Another call works.", Admitted: true, Message: "TryLock: expected false, got true\n"}
	require.Equal(t, "exclusion: TryLock: expected false, got true.\n", f.asViolation().Story)
}

func TestPolicyForRules(t *testing.T) {
	simulated := []Finding{{Race: "misdelete", Verdict: verdict.Holds}}
	for name, test := range map[string]struct {
		rule   Finding
		races  []Finding
		check  []oracle.Invariant
		broken []oracle.Invariant
	}{
		"an ordinary failure":             {races: simulated},
		"a panic":                         {rule: Finding{Cause: cause.Panic}, races: simulated, broken: only(oracle.Sound)},
		"an exit, in a convention":        {rule: Finding{Cause: cause.Exit, Convention: true}, races: simulated, broken: only(oracle.Sound)},
		"a panic for an invalid argument": {rule: Finding{Cause: cause.Panic, InvalidArguments: true}, races: simulated},
		"a panic in calls that overlap":   {rule: Finding{Cause: cause.Fatal, OverlapsCalls: true}, races: simulated},
		"a panic without a simulation":    {rule: Finding{Cause: cause.Panic}},
		"only the words of a panic":       {rule: Finding{Message: "the lock panics at lock.go:1: no"}, races: simulated},
		"a second holder":                 {rule: Finding{Admitted: true}, races: simulated, broken: only(oracle.Exclusion)},
		"a second holder in a convention": {rule: Finding{Admitted: true, Convention: true}, races: simulated},
		"a second holder, with PROMISES":  {rule: Finding{Admitted: true}, races: simulated, check: only(oracle.OwnerOnly)},
	} {
		test.rule.Verdict, test.rule.RuleName, test.rule.Rule = verdict.Broken, "works", "It works."
		c := Judged{Findings: append([]Finding{test.rule}, test.races...)}.Conclude(Lock{Bounds: explorer.Bounds{Check: test.check}})
		require.Equal(t, test.check == nil, c.Counts(test.rule), name)
		require.Equal(t, test.broken, c.Broken, name)
	}
}

// unusableLock fails at its first use, for its cause.
type unusableLock struct {
	client redis.UniversalClient
	key    string
	why    cause.Cause
}

func (l unusableLock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	if l.why == cause.CannotAcquire {
		return false, nil
	}
	return l.client.SetNX(ctx, l.key, "held", ttl).Result()
}

func (l unusableLock) Unlock(context.Context) error { return nil }

func TestUnusableLockHasOneResult(t *testing.T) {
	for _, why := range []cause.Cause{cause.DoesNotRelease, cause.CannotAcquire} {
		s := sessionFor(t, "")
		s.subject = locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
			return unusableLock{client, name, why}
		}}
		c := concludeWithoutRules(s)
		require.Equal(t, only(oracle.Sound), c.Broken, why)
		require.Equal(t, why, c.Violations[0].Cause)
		require.True(t, c.Unusable(), why)
		require.Len(t, slices.DeleteFunc(slices.Clone(c.Races), func(f Finding) bool { return !f.hasVerdict() }), 1, why)
		require.Empty(t, c.Scope(), why)
		require.Len(t, c.Guidance, 1, why)
	}
}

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
	testlevel.Long(t)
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
