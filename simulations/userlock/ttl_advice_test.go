package userlock

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/realredis"
	"redislocklab/simulations/trace"
	"redislocklab/simulations/verdict"
)

const (
	blamesLostLease  = "may have lost its lease only because the judge chose a TTL of 1s"
	blamesLongLease  = "longer than the TTL, perhaps only because the judge chose a TTL of 1s"
	suggestsConstant = "constant lease in the adapter"
)

// realTimeRace returns the result of a race that breaks the given promise, or passes if that is "".
func realTimeRace(name string, broken judge.Invariant, events ...trace.Event) Finding {
	f := Finding{Race: name, OnServer: true, Verdict: verdict.Broken, Invariant: broken, Run: &verdict.Report{Trace: events}}
	if broken == "" {
		f.Verdict = verdict.Holds
	}
	return f
}

func TestAdviceBlamesTheTTLOnlyIfItCanBeTheCause(t *testing.T) {
	expires := func(race string, earlier ...trace.Event) Finding {
		return realTimeRace(race, judge.Exclusion, append(earlier, trace.Event{Kind: trace.LeaseEnded})...)
	}
	lasts := func(race string, lease time.Duration) Finding {
		return realTimeRace(race, judge.NoOrphan, trace.Event{Kind: trace.Crashed, Ends: lease, Conflict: trace.Conflict{Kind: trace.OutlivesOwner}})
	}
	misdelete, keepsLease := realTimeRace("misdelete", judge.OwnerOnly), realTimeRace("long-work", "")
	program, constant := &renewalWatch{}, &renewalWatch{ConstantLease: true}
	for name, test := range map[string]struct {
		watch    *renewalWatch
		findings []Finding
		want     string // "": no advice about the TTL
	}{
		"a correct lock":           {program, []Finding{keepsLease}, ""},
		"another bug":              {program, []Finding{misdelete}, ""},
		"a lost lease":             {program, []Finding{expires("overrun"), expires("short-ttl")}, blamesLostLease},
		"a loss and another bug":   {program, []Finding{misdelete, expires("overrun")}, "In the race overrun,"},
		"a reported loss":          {program, []Finding{realTimeRace("long-work", "", trace.Event{Kind: trace.Told})}, blamesLostLease},
		"a loss after a pause":     {program, []Finding{expires("overrun", trace.Event{Kind: trace.Stopped})}, ""},
		"a loss after a fault":     {program, []Finding{expires("overrun", trace.Event{Kind: trace.Lost})}, ""},
		"a loss with a long TTL":   {program, []Finding{expires("wait-limit")}, ""},
		"a loss on the second use": {program, []Finding{keepsLease, expires("second-use")}, ""},
		"a constant lease":         {constant, []Finding{expires("overrun")}, ""},
		"a lock in Go":             {nil, []Finding{expires("overrun")}, ""},
		"a minimum lease":          {program, []Finding{keepsLease, lasts("crash-before-expire", 3*time.Second)}, blamesLongLease},
		"a wrong unit":             {program, []Finding{lasts("crash-before-expire", 1000*time.Second)}, ""},
		"no expiry":                {program, []Finding{lasts("crash-before-expire", 0)}, ""},
		"an inherited TTL":         {program, []Finding{lasts("two-ttls", 10*time.Second)}, ""},
		"short-ttl in a program":   {program, []Finding{keepsLease, expires("short-ttl")}, "only the race short-ttl"},
		"short-ttl in Go":          {nil, []Finding{expires("short-ttl"), realTimeRace("stop-the-world", judge.Fenced)}, "only the race short-ttl"},
		"short-ttl and a bug":      {nil, []Finding{expires("short-ttl"), misdelete}, ""},
		"short-ttl and long-work":  {nil, []Finding{expires("short-ttl"), expires("long-work")}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			promises := []judge.Invariant{judge.OwnerOnly, judge.NoOrphan, judge.Exclusion}
			c := Judged{Promises: promises, Renews: []string{"TryLock"}, Findings: test.findings, watch: test.watch}.Conclude(Lock{})
			require.Equal(t, test.want == "", c.ttlAdvice() == nil, c.Guidance)
			require.Contains(t, strings.Join(c.Guidance, " "), test.want)
		})
	}
}

func TestAdviceSaysThatAWatchdogWasNotTested(t *testing.T) {
	for want, watch := range map[string]renewalWatch{
		"a TTL of 1s and waited only 2s": {Timeout: 2 * time.Second},
		"The judge waited 30s":           {Timeout: 30 * time.Second, ConstantLease: true},
		"could not acquire the lock":     {Timeout: 2 * time.Second, Refused: true},
	} {
		c := Judged{Findings: []Finding{realTimeRace("long-work", "")}, watch: &watch}.Conclude(Lock{})
		advice := strings.Join(c.Guidance, " ")
		require.Contains(t, advice, want)
		require.Contains(t, advice, "has a watchdog, it was not tested")
		require.Equal(t, !watch.ConstantLease, strings.Contains(advice, suggestsConstant), advice)
	}
}

func TestAdviceForABrokenProgramWithoutRenewals(t *testing.T) {
	adviceFor := func(findings ...Finding) string {
		promises := []judge.Invariant{judge.OwnerOnly, judge.Told}
		c := Judged{Promises: promises, Findings: findings, watch: &renewalWatch{Timeout: 2 * time.Second}}.Conclude(Lock{})
		require.Equal(t, verdict.Broken, c.Verdict)
		return strings.Join(c.ttlAdvice(), " ")
	}
	require.Contains(t, adviceFor(realTimeRace("long-work", judge.Told, trace.Event{Kind: trace.LeaseEnded})), "waited only 2s")
	reportsExpiry := realTimeRace("long-work", "", trace.Event{Kind: trace.Told})
	require.Empty(t, adviceFor(reportsExpiry, realTimeRace("misdelete", judge.OwnerOnly)), "the TTL is no excuse for that bug")
}

// A case without advice is the previous case after following its advice.
func TestAdviceForProgramsThatDoNotScaleDown(t *testing.T) {
	testlevel.Long(t)
	t.Setenv("REDIS_URL", "redis://"+realredis.Start(t).Addr())
	for _, test := range []struct {
		settings, race string
		verdict        verdict.Verdict
		advice         string
	}{
		{"INTERVAL=1300ms", "overrun", verdict.Broken, blamesLostLease},
		{"INTERVAL=1300ms LEASE=3s", "overrun", verdict.Holds, ""},
		{"MIN_LEASE=3s", "crash-before-expire", verdict.Broken, blamesLongLease},
		{"MIN_LEASE=3s LEASE=3s", "crash-before-expire", verdict.Holds, ""},
		{"INTERVAL=1h", "misdelete", verdict.Holds, "a TTL of 1s and waited only 2s"},
		{"INTERVAL=1h LEASE=2s", "misdelete", verdict.Holds, "The judge waited 3s"},
		{"REFUSE_UNDER=3s", "misdelete", verdict.NotJudged, "could not acquire the lock with a TTL of 1s"},
	} {
		t.Run(test.settings, func(t *testing.T) {
			setVariables(t, test.settings)
			lock := programWith(t, renewingPrefix)
			lock.Race = test.race
			c := concludeLock(t, lock)
			advice := strings.Join(c.ttlAdvice(), " ")
			require.Equal(t, test.verdict, c.Verdict, "%s%s", c.Reason, c.Last().Story)
			require.Equal(t, test.advice == "", advice == "", advice)
			require.Contains(t, advice, test.advice)
		})
	}
}
