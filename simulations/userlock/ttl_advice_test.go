package userlock

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/trace"
	"redislocklab/simulations/verdict"
)

// realTimeRace returns the result of a race that breaks the given promise, or passes if that is "".
func realTimeRace(name string, broken judge.Invariant, events ...trace.Event) Finding {
	f := Finding{Race: name, OnServer: true, Verdict: verdict.Broken, Invariant: broken, Run: &verdict.Report{Trace: events}}
	if broken == "" {
		f.Verdict = verdict.Holds
	}
	return f
}

func expiresIn(race string) Finding {
	return realTimeRace(race, judge.Exclusion, trace.Event{Kind: trace.LeaseEnded})
}

func adviceOf(c Conclusion) string { return strings.Join(c.Guidance, "\n") }

// concludeWith concludes about a program in real time, or about a lock in Go if the choice is zero.
func concludeWith(choice ttlChoice, renews bool, findings ...Finding) Conclusion {
	j := Judged{Promises: []judge.Invariant{judge.OwnerOnly, judge.NoOrphan, judge.Exclusion}, Findings: findings, choice: choice}
	if renews {
		j.Renews = []string{"TryLock"}
	}
	if choice.TTL > 0 {
		j.RealTime = "it has its own clock"
	}
	return j.Conclude(Lock{})
}

func TestAdviceNamesTheTTLOnlyIfALongerOneWorks(t *testing.T) {
	for flaw := refusesTTL; flaw <= notRenewedInTime; flaw++ {
		require.NotEmpty(t, flawClauses[flaw])
		for _, f := range []Finding{realTimeRace("long-work", ""), expiresIn("long-work")} {
			advice := adviceOf(concludeWith(ttlChoice{TTL: 3 * time.Second, Flaw: flaw}, true, f))
			require.Contains(t, advice, "With a TTL of 1s, "+flawClauses[flaw]+", so the judge chose a TTL of 3s.")
			require.Equal(t, f.Verdict == verdict.Holds, strings.Contains(advice, "valid only for a TTL of 3s or more"))
			require.NotContains(t, adviceOf(concludeWith(ttlChoice{TTL: time.Second, Flaw: flaw}, true, f)), "TTL")
		}
	}
}

func TestAdviceIfOnlyShortTTLBreaks(t *testing.T) {
	short, passes := expiresIn("short-ttl"), realTimeRace("overrun", "")
	for want, choice := range map[string]ttlChoice{
		`passed with a TTL of 10s.*\n.*below 1s`: {},
		`passed with a TTL of 1s.*\n.*below 1s`:  {TTL: time.Second},
		`passed with a TTL of 3s.*\n.*below 3s`:  {TTL: 3 * time.Second, Flaw: spins},
	} {
		c := concludeWith(choice, true, passes, short, realTimeRace("stop-the-world", judge.Fenced))
		require.Equal(t, verdict.Broken, c.Verdict)
		require.Regexp(t, want, adviceOf(c))
		require.NotRegexp(t, "Do not use|Stage 5|did not run", adviceOf(c))
		require.Empty(t, c.Solution(short))

		skipped := Finding{Race: "misdelete", OnServer: true, Verdict: verdict.NotJudged, Reason: "no server"}
		require.Contains(t, adviceOf(concludeWith(choice, true, passes, short, skipped)), "Some checks did not run")

		for _, others := range [][]Finding{nil, {passes, expiresIn("long-work")}, {passes, realTimeRace("misdelete", judge.OwnerOnly)}} {
			advice := adviceOf(concludeWith(choice, true, append(others, short)...))
			require.Contains(t, advice, "Do not use")
			require.NotContains(t, advice, "It passed")
		}
	}
}

func TestAdviceForAProgramWithoutRenewals(t *testing.T) {
	lasts := func(lease time.Duration) Finding {
		return realTimeRace("crash-before-expire", judge.NoOrphan, trace.Event{Kind: trace.Crashed, Ends: lease, Conflict: trace.Conflict{Kind: trace.OutlivesOwner}})
	}
	untested := Finding{Race: "misdelete", OnServer: true, Verdict: verdict.NotJudged, Cause: cause.RaceUntested, Reason: "refused"}
	for name, test := range map[string]struct {
		flaw    ttlFlaw
		finding Finding
		want    string // in the only paragraph about renewal; "": there is none
	}{
		"a pass":          {notRenewedInTime, realTimeRace("long-work", ""), "no renewal within 2s"},
		"a lost lease":    {notRenewedInTime, expiresIn("long-work"), "no renewal within 2s"},
		"another bug":     {notRenewedInTime, realTimeRace("misdelete", judge.OwnerOnly), ""},
		"a refusal":       {refusesTTL, untested, "constant lease"},
		"a minimum lease": {wrongLease, lasts(3 * time.Second), "constant lease"},
		"a wrong unit":    {wrongLease, lasts(1000 * time.Second), ""},
		"no expiry":       {wrongLease, lasts(0), ""},
	} {
		t.Run(name, func(t *testing.T) {
			c := concludeWith(ttlChoice{TTL: time.Second, Flaw: test.flaw, Waited: 2 * time.Second}, false, test.finding)
			paragraphs := regexp.MustCompile(`.*(renew|watchdog).*`).FindAllString(adviceOf(c), -1)
			if test.want == "" {
				require.Empty(t, paragraphs)
				return
			}
			require.Len(t, paragraphs, 1)
			require.Contains(t, paragraphs[0], test.want)
		})
	}
}
