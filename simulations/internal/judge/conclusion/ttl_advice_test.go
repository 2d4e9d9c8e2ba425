package conclusion

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
)

// realTimeRace returns the result of a race that breaks the given promise, or passes if that is "".
func realTimeRace(name string, broken oracle.Invariant, events ...trace.Event) findings.Finding {
	f := findings.Finding{Race: name, OnServer: true, Verdict: verdict.Broken, Invariant: broken, Run: &verdict.Report{Trace: events}}
	if broken == "" {
		f.Verdict = verdict.Holds
	}
	return f
}

func expiresIn(race string) findings.Finding {
	return realTimeRace(race, oracle.Exclusion, trace.Event{Kind: trace.LeaseEnded})
}

func adviceOf(c Conclusion) string { return strings.Join(c.Guidance, "\n") }

// concludeWith concludes about a program in real time, or about a lock in Go if the choice is zero.
func concludeWith(choice findings.TTLChoice, renews bool, all ...findings.Finding) Conclusion {
	j := findings.Judged{Promises: []oracle.Invariant{oracle.OwnerOnly, oracle.NoOrphan, oracle.Exclusion}, Findings: all, Choice: choice}
	if renews {
		j.Renews = []string{"TryLock"}
	}
	if choice.TTL > 0 {
		j.RealTime = "it has its own clock"
	}
	return Of(j, "", "", false)
}

func TestAdviceNamesTheTTLOnlyIfALongerOneWorks(t *testing.T) {
	for flaw := findings.RefusesTTL; flaw <= findings.NotRenewedInTime; flaw++ {
		require.NotEmpty(t, flaw.Clause())
		for _, f := range []findings.Finding{realTimeRace("long-work", ""), expiresIn("long-work")} {
			advice := adviceOf(concludeWith(findings.TTLChoice{TTL: 3 * time.Second, Flaw: flaw}, true, f))
			require.Contains(t, advice, "With a TTL of 1s, "+flaw.Clause()+", so the judge chose a TTL of 3s.")
			require.Equal(t, f.Verdict == verdict.Holds, strings.Contains(advice, "valid only for a TTL of 3s or more"))
			require.NotContains(t, adviceOf(concludeWith(findings.TTLChoice{TTL: time.Second, Flaw: flaw}, true, f)), "TTL")
		}
	}
}

func TestAdviceIfOnlyShortTTLBreaks(t *testing.T) {
	short, passes := expiresIn("short-ttl"), realTimeRace("overrun", "")
	for want, choice := range map[string]findings.TTLChoice{
		`passed with a TTL of 10s.*\n.*every third`: {},
		`passed with a TTL of 1s.*\n.*below 1s`:     {TTL: time.Second},
		`passed with a TTL of 3s.*\n.*below 3s`:     {TTL: 3 * time.Second, Flaw: findings.Spins},
	} {
		c := concludeWith(choice, true, passes, short, realTimeRace("stop-the-world", oracle.Fenced))
		require.Equal(t, verdict.Broken, c.Verdict)
		require.Regexp(t, want, adviceOf(c))
		require.NotRegexp(t, "Do not use|Stage 5|did not run", adviceOf(c))
		require.Empty(t, c.Solution(short))

		skipped := findings.Finding{Race: "misdelete", OnServer: true, Verdict: verdict.NotJudged, Reason: "no server"}
		require.Contains(t, adviceOf(concludeWith(choice, true, passes, short, skipped)), "Some checks did not run")

		for _, others := range [][]findings.Finding{nil, {passes, expiresIn("long-work")}, {passes, realTimeRace("misdelete", oracle.OwnerOnly)}} {
			advice := adviceOf(concludeWith(choice, true, append(others, short)...))
			require.Contains(t, advice, "Do not use")
			require.NotContains(t, advice, "It passed")
		}
	}
}

func TestNoMinimumTTLIsAdvisedForAGoWatchdog(t *testing.T) {
	for _, choice := range []findings.TTLChoice{{}, {TTL: time.Second}} {
		for _, renews := range []bool{true, false} {
			advice := adviceOf(concludeWith(choice, renews, realTimeRace("overrun", ""), expiresIn("short-ttl")))
			goWatchdog := renews && choice.TTL == 0
			require.Equal(t, goWatchdog, strings.Contains(advice, "every third"), advice)
			require.Equal(t, !goWatchdog, strings.Contains(advice, "refuse"), advice)
		}
	}
}

// untestedBelow returns the TTL that "Not tested" names for the watchdog, or "".
func untestedBelow(c Conclusion) string {
	match := regexp.MustCompile(`shorter than the judge's TTL of (\w+)`).FindStringSubmatch(strings.Join(c.NotTested, "\n"))
	if match == nil {
		return ""
	}
	return match[1]
}

func TestAPassNamesTheTTLOfTheWatchdog(t *testing.T) {
	passes, breaks := realTimeRace("long-work", ""), expiresIn("long-work")
	constant := findings.Finding{Race: "short-ttl", Verdict: verdict.NotOffered}
	refuses := constant
	refuses.Run = &verdict.Report{Trace: trace.Trace{{Kind: trace.Failed}}}
	inGo, usual, raised := findings.TTLChoice{}, findings.TTLChoice{TTL: time.Second}, findings.TTLChoice{TTL: 3 * time.Second, Flaw: findings.RefusesTTL}

	require.Equal(t, "10s", untestedBelow(concludeWith(inGo, true, passes, refuses)))
	require.Equal(t, "3s", untestedBelow(concludeWith(raised, true, passes, refuses)))
	for name, c := range map[string]Conclusion{
		"no watchdog":           concludeWith(inGo, false, passes, refuses),
		"a constant lease":      concludeWith(inGo, true, passes, constant),
		"a short TTL works":     concludeWith(inGo, true, passes, realTimeRace("short-ttl", "")),
		"a broken lock":         concludeWith(inGo, true, breaks, refuses),
		"a broken program":      concludeWith(raised, true, breaks, refuses),
		"a program's usual TTL": concludeWith(usual, true, passes, refuses),
	} {
		require.Empty(t, untestedBelow(c), name)
	}
}

func TestAdviceForAProgramWithoutRenewals(t *testing.T) {
	lasts := func(lease time.Duration) findings.Finding {
		return realTimeRace("crash-before-expire", oracle.NoOrphan, trace.Event{Kind: trace.Crashed, Ends: lease, Conflict: trace.Conflict{Kind: trace.OutlivesOwner}})
	}
	untested := findings.Finding{Race: "misdelete", OnServer: true, Verdict: verdict.NotJudged, Cause: cause.RaceUntested, Reason: "refused"}
	for name, test := range map[string]struct {
		flaw    findings.TTLFlaw
		finding findings.Finding
		want    string // in the only paragraph about renewal; "": there is none
	}{
		"a pass":          {findings.NotRenewedInTime, realTimeRace("long-work", ""), "no renewal within 2s"},
		"a lost lease":    {findings.NotRenewedInTime, expiresIn("long-work"), "no renewal within 2s"},
		"another bug":     {findings.NotRenewedInTime, realTimeRace("misdelete", oracle.OwnerOnly), ""},
		"a refusal":       {findings.RefusesTTL, untested, "constant lease"},
		"a minimum lease": {findings.WrongLease, lasts(3 * time.Second), "constant lease"},
		"a wrong unit":    {findings.WrongLease, lasts(1000 * time.Second), ""},
		"no expiry":       {findings.WrongLease, lasts(0), ""},
	} {
		t.Run(name, func(t *testing.T) {
			c := concludeWith(findings.TTLChoice{TTL: time.Second, Flaw: test.flaw, Waited: 2 * time.Second}, false, test.finding)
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
