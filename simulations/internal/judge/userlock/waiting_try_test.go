package userlock

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

func TestAPassSaysWhetherTryLockWaits(t *testing.T) {
	testlevel.Long(t)
	for name, test := range map[string]struct {
		before string
		waits  bool
	}{
		"one attempt":            {"", false},
		"sleeps before each one": {"time.Sleep(20 * time.Millisecond)", false},
		"sleeps through a lease": {"time.Sleep(800 * time.Millisecond)", false},
		"shorter than the lease": {"l.await(ctx, 2)", true},
		"longer than the lease":  {"l.await(ctx, 30)", true},
	} {
		t.Run(name, func(t *testing.T) {
			c := concludeAfter(t, test.before)
			require.Equal(t, verdict.Holds, c.Verdict, c.Compiler+c.Reason)
			require.Equal(t, test.waits, strings.Contains(strings.Join(c.Assumptions, " "), "TryLock waits"))
		})
	}
}

func TestTryLockThatBreaksInAfterLongRetriesIsBroken(t *testing.T) {
	testlevel.Long(t)
	for name, then := range map[string]string{
		"goes ahead": "return true, nil",
		"deletes":    "return false, l.client.Del(ctx, l.key).Err()",
	} {
		t.Run(name, func(t *testing.T) {
			c := concludeAfter(t, "if l.await(ctx, 55) { "+then+" }")
			require.Equal(t, verdict.Broken, c.Verdict, c.Compiler+c.Reason)
			require.Equal(t, cause.BreaksIn, c.Violations[0].Cause)
			require.Empty(t, c.Solution(c.Violations[0]), "no lesson is about this")
		})
	}
}

// concludeAfter judges a correct lock whose TryLock starts with the given statement.
func concludeAfter(t *testing.T, statement string) conclusion.Conclusion {
	lock := lockWithToken(`"crypto/rand"`, "rand.Text()")
	start := strings.Index(lock, "(bool, error) {") + len("(bool, error) {")
	source := lock[:start] + statement + "\n" + lock[start:] + `
func (l *Lock) await(ctx context.Context, tries int) (busy bool) {
	for ; tries > 0 && l.client.Exists(ctx, l.key).Val() > 0; tries-- { time.Sleep(time.Second) }
	return tries == 0
}`
	return conclude(t, Lock{Folder: "lock", Dir: shopProject(t, map[string]string{"lock/lock.go": source})})
}

func TestTryLockThatGoesAheadAtItsDeadlineIsBroken(t *testing.T) {
	testlevel.Long(t)
	c := concludeAfter(t, "l.await(ctx, 30); if ctx.Err() != nil { return true, nil }")
	require.Equal(t, verdict.Broken, c.Verdict, c.Compiler+c.Reason)
	require.Equal(t, cause.BreaksIn, c.Violations[0].Cause)
	require.Equal(t, conclusion.TwoHolders, conclusion.ConsequenceOf(c.Violations[0]))
}

func TestAnErrorForABusyLockGetsOneSentence(t *testing.T) {
	testlevel.Long(t)
	for busy, sentences := range map[string]int{"false, redis.ErrClosed": 1, "false, redis.Nil": 1, "false, nil": 0} {
		c := concludeAfter(t, "if l.client.Exists(ctx, l.key).Val() > 0 { return "+busy+" }")
		require.Equal(t, verdict.Holds, c.Verdict, c.Compiler+c.Reason)
		require.Equal(t, sentences, strings.Count(strings.Join(c.Guidance, " "), "return `false, nil`"), busy)
		for _, rule := range c.Rules {
			if rule.Verdict == verdict.Broken && !rule.Convention {
				require.True(t, rule.Cause.IsRefusalAsError(), rule.RuleName)
			}
		}
	}
}
