package userlock

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/locks"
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
func concludeAfter(t *testing.T, statement string) Conclusion {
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
	require.Equal(t, TwoHolders, c.Violations[0].Consequence())
}

// persistent retries until it has the lock.
type persistent struct{ locks.Locker }

func (l persistent) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	for ; ; time.Sleep(730 * time.Millisecond) {
		if acquired, err := l.Locker.TryLock(ctx, ttl); acquired || err != nil {
			return acquired, err
		}
	}
}

func TestRetriesAgainstAWatchdogMustBeTurnedOff(t *testing.T) {
	s := sessionFor(t, "")
	renewing := flawedSubject("watchdog")
	s.subject = locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
		return persistent{renewing.New(client, name)}
	}}
	s.Schedule = "Seq:b1.try,a1.try"
	c := concludeWithoutRules(s)
	require.Equal(t, verdict.NotJudged, c.Verdict, c.Last().Run)
	require.Contains(t, strings.Join(c.Guidance, " "), "Turn off TryLock's retries")
}

func TestProgramThatGoesAheadIfPingFailsIsBroken(t *testing.T) {
	testlevel.Long(t)
	lock := programWith(t, "goes ahead if PING fails")
	lock.Schedule = "Seq:b1.try,a1.try-lost"
	c := conclude(t, lock)
	require.Equal(t, verdict.Broken, c.Verdict, c.Reason)
	require.Equal(t, TwoHolders, c.Violations[0].Consequence())
}

func TestProgramThatRetriesAfterPingRecoversFromALostReply(t *testing.T) {
	testlevel.Long(t)
	realredis.Start(t) // skips the test if it is not installed
	lock := programWith(t, limitedPrefix+"blpop; retries after PING")
	lock.Race = "lost-reply"
	c := concludeLock(t, lock)
	require.Equal(t, verdict.Holds, c.Last().Verdict, c.Reason+c.Last().Story)
}

func TestProgressWarnsOfATryThatSleeps(t *testing.T) {
	testlevel.Long(t)
	for behaviour, warning := range map[string]string{"sleeps after a refusal": `sleeps for about 0\.[67].*an hour.*retries`, "correct": "^$"} {
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		message := ""
		_, _ = programWith(t, behaviour).Run(ctx, root, func(f Finding) {
			if f.Cause == cause.SlowProgram {
				message = f.Title()
			} else if f.Race != "" || f.Bounds != nil { // the warning comes before the first step
				cancel()
			}
		})
		require.Regexp(t, warning, message, behaviour)
	}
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

func TestAProgramIsNotToldToReturnNil(t *testing.T) {
	judged := Judged{Findings: []Finding{{RuleName: ruleRefusal, Verdict: verdict.Broken, Cause: cause.RefusalIsError}}}
	require.Contains(t, judged.Conclude(Lock{Program: "python3 adapter.py"}).Guidance[0], "return `false` instead")
}
