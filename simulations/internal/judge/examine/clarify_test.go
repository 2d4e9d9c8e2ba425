package examine

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/locks"
)

func TestReleaseThatNeedsTheContextOfLock(t *testing.T) {
	for lock, needsContext := range map[string]bool{
		"releases with the stored context":                    true,
		"releases with the stored context; ignores the error": true,
		"checks the stored context":                           true,
		"keeps the key":                                       false,
		"wrong script":                                        false,
		"forgets the token after a wait":                      false,
	} {
		c := concludeWithoutRules(sessionFor(t, "waits; "+lock))
		require.True(t, c.Unusable(), lock)
		advice := strings.Join(c.Guidance, " ")
		require.Equal(t, needsContext, c.Violations[0].Cause == cause.NeedsWaitContext, lock)
		require.Equal(t, needsContext, strings.Contains(advice, "context.WithoutCancel"), lock)
		require.Equal(t, needsContext, !strings.Contains(advice, "need an Unlock that releases the lock"), lock)
	}
	fixed := "waits; watchdog; retries with the stored context; releases with the stored context; detaches the context"
	require.Equal(t, verdict.Holds, resultOf(t, fixed, "work-after-wait", "").Verdict, "the advice works")
}

func TestWatchdogThatNeedsTheContextOfLock(t *testing.T) {
	testlevel.Long(t)
	for lock, needsContext := range map[string]bool{
		"keeps the context":                       true,
		"retries with the stored context":         true,
		"no watchdog after a wait":                false,
		"keeps the context; detaches the context": false,
	} {
		c := concludeWithoutRules(sessionFor(t, "waits; watchdog; "+lock))
		require.Equal(t, needsContext, strings.Contains(strings.Join(c.Guidance, " "), "context.WithoutCancel"), "%s: %s", lock, c.Guidance)
	}
}

// The result ends with the worst violation, so the advice must be about that run.
func TestAdviceAboutTheWatchdogsContextFitsTheWorstRun(t *testing.T) {
	const bound = "waits; watchdog; keeps the context"
	c := conclusion.Of(findings.Judged{BoundToContext: true, Renews: []string{"TryLock", "Lock"}, Promises: only(oracle.OwnerOnly), Findings: []findings.Finding{
		resultOf(t, bound, "long-work", ""), resultOf(t, bound, "work-after-wait", ""), resultOf(t, bound+"; plain delete", "misdelete", ""),
	}}, "", "", false)

	for _, test := range []struct {
		worst  findings.Finding
		advice string
	}{
		{resultOf(t, bound, "work-after-wait", ""), "WithoutCancel"},
		{resultOf(t, bound, "", "AtB", oracle.Exclusion), "WithoutCancel"}, // the explorer finds the same bug
		{resultOf(t, "tells", "", "AtB", oracle.Told), "WithoutCancel"},
		{resultOf(t, bound, "", "AstBA", oracle.Exclusion), "make stage5"}, // no watchdog could have renewed during this pause
		{resultOf(t, bound+"; plain delete", "misdelete", ""), "make stage2"},
		{resultOf(t, "plain delete", "", "AAtBA", oracle.OwnerOnly), "make stage2"}, // here, the lease expires without a pause
		{resultOf(t, bound+"; looks, then deletes", "gc-pause", ""), "make stage[23]"},
		{resultOf(t, bound+"; succeeds at the limit", "wait-limit", ""), "make stage4"},
	} {
		require.Equal(t, verdict.Broken, test.worst.Verdict, test.worst.Step)
		c.Violations = []findings.Finding{test.worst}
		advice := strings.Join(c.GuidanceInMarkdown(), " ")
		require.Regexp(t, test.advice, advice, test.worst.Run)
		require.NotRegexp(t, "WithoutCancel.*make stage|make stage.*WithoutCancel", advice)
	}
}

// The judge must test this watchdog, although go-redis sends none of its commands.
func TestWatchdogThatCanNeverRenewIsBroken(t *testing.T) {
	found := resultOf(t, "waits; watchdog after a wait; retries with the stored context", "long-work", "")
	require.Equal(t, verdict.Broken, found.Verdict, found.Reason)
}

func TestWrongSuccessNeedsAKnownKey(t *testing.T) {
	for _, c := range []struct {
		key     string
		promise oracle.Invariant
		marked  bool
	}{
		{"", oracle.Sound, false},
		{"order", oracle.Sound, true},
		{"", oracle.Exclusion, true}, // the lock sets no key
	} {
		s := sessionFor(t, "")
		s.results.Key = c.key
		run := verdict.Report{Verdict: verdict.Broken, Violation: oracle.Violation{Invariant: c.promise}}
		run.Trace = trace.Trace{{Kind: trace.Entered, Actor: "A", Conflict: trace.Conflict{Kind: trace.NeverAcquired}}}
		found := s.clarify(findings.Finding{}.With(run))
		require.Equal(t, c.marked, strings.Contains(found.Run.String(), "not its own"), "%+v", c)
		require.Equal(t, c.marked, conclusion.Conclusion{}.Solution(found) == "1", "%+v", c)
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
		require.Len(t, slices.DeleteFunc(slices.Clone(c.Races), func(f findings.Finding) bool { return !f.HasVerdict() }), 1, why)
		require.Empty(t, c.Scope(), why)
		require.Len(t, c.Guidance, 1, why)
	}
}
