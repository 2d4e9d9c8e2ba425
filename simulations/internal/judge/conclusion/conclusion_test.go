package conclusion

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
)

func TestConclude(t *testing.T) {
	exploration := func(v verdict.Verdict, broken oracle.Invariant, checked ...oracle.Invariant) findings.Finding {
		return findings.Finding{Bounds: &explorer.Bounds{}, Verdict: v, Invariant: broken, Checked: checked}
	}
	race := func(name string, broken oracle.Invariant) findings.Finding {
		return findings.Finding{Race: name, Verdict: verdict.Broken, Invariant: broken}
	}
	type promises = []oracle.Invariant
	for name, test := range map[string]struct {
		judged       findings.Judged
		verdict      verdict.Verdict
		reason       string
		kept, broken promises
	}{
		"a race breaks what is not promised": {
			judged:  findings.Judged{Findings: []findings.Finding{race("overrun", oracle.Exclusion), race("failover", oracle.OwnerOnly), exploration(verdict.Holds, "", oracle.OwnerOnly, oracle.Told)}},
			verdict: verdict.Holds, kept: promises{oracle.OwnerOnly, oracle.Told},
		},
		"a race breaks a promise": {
			judged:  findings.Judged{Findings: []findings.Finding{race("partition", oracle.Told), exploration(verdict.Holds, "", oracle.OwnerOnly, oracle.Told)}},
			verdict: verdict.Broken, kept: promises{oracle.OwnerOnly}, broken: promises{oracle.Told},
		},
		"explored again without the broken promise": {
			judged: findings.Judged{Findings: []findings.Finding{exploration(verdict.Broken, oracle.Told, oracle.OwnerOnly, oracle.Told),
				exploration(verdict.Holds, "", oracle.OwnerOnly)}},
			verdict: verdict.Broken, kept: promises{oracle.OwnerOnly}, broken: promises{oracle.Told},
		},
		"two broken promises": {
			judged:  findings.Judged{Findings: []findings.Finding{race("partition", oracle.Told), exploration(verdict.Broken, oracle.OwnerOnly, oracle.OwnerOnly, oracle.Told)}},
			verdict: verdict.Broken, broken: promises{oracle.OwnerOnly, oracle.Told},
		},
		"a race that is not judged hides no violation": {
			judged: findings.Judged{Findings: []findings.Finding{{Race: "misdelete", Verdict: verdict.NotJudged, Reason: "HPEXPIRE is unknown"},
				exploration(verdict.Broken, oracle.Told, oracle.OwnerOnly, oracle.Told)}},
			verdict: verdict.Broken, reason: "HPEXPIRE is unknown", broken: promises{oracle.Told},
		},
		"a general rule that is not judged": {
			judged: findings.Judged{Findings: []findings.Finding{exploration(verdict.Holds, "", oracle.OwnerOnly),
				{RuleName: "two names", Verdict: verdict.NotJudged, Reason: "it waits for a mutex"}}},
			verdict: verdict.NotJudged, reason: "it waits for a mutex",
		},
		"skipped steps": {
			judged:  findings.Judged{Incomplete: true, Findings: []findings.Finding{exploration(verdict.Holds, "", oracle.OwnerOnly)}},
			verdict: verdict.NotJudged, reason: "the judge skipped some steps",
		},
		"a program that ends, after races that hold": {
			judged: findings.Judged{Reason: "the program has ended", Promises: promises{oracle.OwnerOnly},
				Findings: []findings.Finding{{Race: "misdelete", OnServer: true, Verdict: verdict.Holds}, {Race: "partition", OnServer: true}}},
			verdict: verdict.NotJudged, reason: "the program has ended",
		},
		"a server does not replace an exploration of a lock that can be simulated": {
			judged: findings.Judged{Findings: []findings.Finding{
				{Race: "misdelete", Verdict: verdict.Holds}, {Race: "handoff", OnServer: true, Verdict: verdict.Holds},
				{Bounds: &explorer.Bounds{}, Verdict: verdict.NotJudged, Reason: "the lock is random"},
			}},
			verdict: verdict.NotJudged, reason: "the lock is random",
		},
		"a race about a promise is not judged": {
			judged: findings.Judged{Findings: []findings.Finding{{Race: "gc-pause", Verdict: verdict.NotJudged, Reason: "no fault"},
				exploration(verdict.Holds, "", oracle.OwnerOnly)}},
			verdict: verdict.NotJudged, reason: "no fault",
		},
		"a race about something else is not judged": {
			judged: findings.Judged{Findings: []findings.Finding{{Race: "partition", Verdict: verdict.NotJudged, Reason: "no fault"},
				exploration(verdict.Holds, "", oracle.OwnerOnly)}},
			verdict: verdict.Holds, kept: promises{oracle.OwnerOnly},
		},
		"a convention that is not judged": {
			judged: findings.Judged{Findings: []findings.Finding{exploration(verdict.Holds, "", oracle.OwnerOnly),
				{RuleName: "busy", Convention: true, Verdict: verdict.NotJudged, Reason: "it waits for a mutex"}}},
			verdict: verdict.Holds, kept: promises{oracle.OwnerOnly},
		},
		"too many interleavings": {
			judged:  findings.Judged{Findings: []findings.Finding{exploration(verdict.Stopped, "", oracle.OwnerOnly)}},
			verdict: verdict.NotJudged, reason: "there are too many interleavings; ACTORS=2 FAULTS=0 tries them all, which may take a long time",
		},
		"a crash":  {judged: findings.Judged{Crash: "It ends the process."}, verdict: verdict.Broken, broken: promises{oracle.Sound}},
		"a reason": {judged: findings.Judged{Reason: "it opens a connection"}, verdict: verdict.NotJudged, reason: "it opens a connection"},
	} {
		c := Of(test.judged, "x", "x", false)
		require.Equal(t, test.verdict, c.Verdict, name)
		require.Equal(t, test.reason, c.Reason, name)
		require.Equal(t, test.kept, c.Kept, name)
		require.Equal(t, test.broken, c.Broken, name)
	}
}

func TestViolationOfRuleNamesItsPromise(t *testing.T) {
	f := findings.Finding{Verdict: verdict.Broken, Rule: "Another call works.", Admitted: true, Message: "TryLock: expected false, got true\n"}
	require.Equal(t, "exclusion: TryLock: expected false, got true.\n", asViolation(f).Story)
}

func TestPolicyForRules(t *testing.T) {
	simulated := []findings.Finding{{Race: "misdelete", Verdict: verdict.Holds}}
	for name, test := range map[string]struct {
		rule   findings.Finding
		races  []findings.Finding
		check  []oracle.Invariant
		broken []oracle.Invariant
	}{
		"an ordinary failure":             {races: simulated},
		"a panic":                         {rule: findings.Finding{Cause: cause.Panic}, races: simulated, broken: only(oracle.Sound)},
		"an exit, in a convention":        {rule: findings.Finding{Cause: cause.Exit, Convention: true}, races: simulated, broken: only(oracle.Sound)},
		"a panic for an invalid argument": {rule: findings.Finding{Cause: cause.Panic, InvalidArguments: true}, races: simulated},
		"a panic in calls that overlap":   {rule: findings.Finding{Cause: cause.Fatal, OverlapsCalls: true}, races: simulated},
		"a panic without a simulation":    {rule: findings.Finding{Cause: cause.Panic}},
		"only the words of a panic":       {rule: findings.Finding{Message: "the lock panics at lock.go:1: no"}, races: simulated},
		"a second holder":                 {rule: findings.Finding{Admitted: true}, races: simulated, broken: only(oracle.Exclusion)},
		"a second holder in a convention": {rule: findings.Finding{Admitted: true, Convention: true}, races: simulated},
		"a second holder, with PROMISES":  {rule: findings.Finding{Admitted: true}, races: simulated, check: only(oracle.OwnerOnly)},
	} {
		test.rule.Verdict, test.rule.RuleName, test.rule.Rule = verdict.Broken, "works", "It works."
		c := Of(findings.Judged{Findings: append([]findings.Finding{test.rule}, test.races...)}, "", "", test.check != nil)
		require.Equal(t, test.check == nil, c.Counts(test.rule), name)
		require.Equal(t, test.broken, c.Broken, name)
	}
}

func TestViolationThatCanBeReplayedIsPreferred(t *testing.T) {
	panics := findings.Finding{Verdict: verdict.Broken, Invariant: oracle.Sound}
	explored, raced := panics, panics
	explored.Bounds, raced.Race = &explorer.Bounds{}, "misdelete"
	c := Of(findings.Judged{Findings: []findings.Finding{raced, explored}}, "", "", false)
	require.Equal(t, "misdelete", c.Violations[0].Replay())
}

func only(promise oracle.Invariant) []oracle.Invariant { return []oracle.Invariant{promise} }
