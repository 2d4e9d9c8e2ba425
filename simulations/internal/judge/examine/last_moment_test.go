package examine

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

func lastMomentOf(t *testing.T, words string) findings.Finding {
	s := sessionFor(t, words)
	s.Race = races.LastMoment.Name
	return concludeWithoutRules(s).Last()
}

// The times of a race are scaled to the lock's own lease, but a millisecond must stay a millisecond.
func TestLastMomentIsHitWithAnyLease(t *testing.T) {
	for _, words := range []string{"", "watchdog", "waits", "3s", "5m", "margin", "down, and more", "up", "twice", "half"} {
		t.Run(words, func(t *testing.T) {
			require.Equal(t, verdict.Holds, lastMomentOf(t, words).Verdict)
			found := lastMomentOf(t, words+"; takes 0 for success")
			require.Equal(t, verdict.Broken, found.Verdict)
			require.Contains(t, found.Sentence(), "just before the lease expires, when PTTL is 0")
			require.Contains(t, conclusion.Remark(found), "must not take 0")
		})
	}
}

func TestLastMomentDoesNotHoldIfItIsMissed(t *testing.T) {
	for _, words := range []string{"sleeps", "times 1000", "by 1000"} {
		found := lastMomentOf(t, words+"; takes 0 for success")
		require.Equal(t, verdict.NotOffered, found.Verdict)
		require.Contains(t, found.Reason, "last millisecond")
	}

	report := races.NewSimulation(flawedSubject(), races.Traits{RealTime: true}).Play(t, races.LastMoment)
	require.Equal(t, verdict.NotOffered, report.Verdict)
	require.Contains(t, report.Reason, "real time")
}

// Waiters that poll quickly would keep a crashed holder's key alive.
func TestLastMomentFindsAnExtendedLease(t *testing.T) {
	found := lastMomentOf(t, "takes 0 for no TTL")
	require.Equal(t, oracle.OwnerOnly, found.Invariant)
	require.Contains(t, conclusion.Remark(found), "no TTL")
}

func TestLastMomentIsReplayedInTheSimulation(t *testing.T) {
	testlevel.Long(t)
	t.Setenv("REDIS_URL", "redis://"+realredis.Start(t).Addr())
	s := sessionFor(t, "takes 0 for success")
	s.Race, s.Offline = races.LastMoment.Name, false
	require.Equal(t, verdict.Broken, concludeWithoutRules(s).Last().Verdict)
}

// Such a lock stores its deadline, and its key lasts longer only to clean up.
func TestLastMomentAllowsATakeoverAfterTheRequestedLease(t *testing.T) {
	for _, takeover := range []string{"takes over in the last second", "deletes in the last second"} {
		for lease, want := range map[string]verdict.Verdict{
			"margin": verdict.Holds, "twice": verdict.Holds,
			"3s": verdict.Broken, "5m": verdict.Broken, // callers rely on a constant lease, whatever TTL they pass
			"a short margin": verdict.Broken, "": verdict.Broken, "up": verdict.Broken, "half": verdict.Broken,
		} {
			found := lastMomentOf(t, lease+"; "+takeover)
			require.Equal(t, want, found.Verdict, "%s; %s\n%s", lease, takeover, found.Run)
		}
	}
	require.Equal(t, oracle.OwnerOnly, lastMomentOf(t, "margin; takes 0 for no TTL").Invariant, "that is no takeover")
}

func TestExcusedTakeoverIsNamedAsNotTested(t *testing.T) {
	reliesOnTTL := func(c conclusion.Conclusion) bool {
		return strings.Contains(strings.Join(c.NotTested, " "), "only on the TTL that they asked for")
	}
	for lock, excused := range map[string]bool{
		"margin; takes over in the last second":         true,
		"twice; deletes in the last second":             true,
		"a short margin; takes over in the last second": false,
		"5m; takes over in the last second":             false,
		"margin; takes 0 for success":                   false,
		"margin":                                        false,
		"":                                              false,
	} {
		c := conclusion.Of(findings.Judged{Lease: "The lease is longer.", Findings: []findings.Finding{lastMomentOf(t, lock)}}, "", "", false)
		require.Equal(t, excused, reliesOnTTL(c), lock)
		require.Equal(t, !excused, strings.Contains(strings.Join(c.Assumptions, " "), "Callers know this lease"), lock)
	}

	// If the lock is broken, callers may not be able to rely on the TTL either.
	excused, broken := lastMomentOf(t, "margin; takes over in the last second"), resultOf(t, "plain delete", "misdelete", "")
	c := conclusion.Of(findings.Judged{Promises: only(oracle.OwnerOnly), Findings: []findings.Finding{excused, broken}}, "", "", false)
	require.Equal(t, verdict.Broken, c.Verdict)
	require.False(t, reliesOnTTL(c))
}
