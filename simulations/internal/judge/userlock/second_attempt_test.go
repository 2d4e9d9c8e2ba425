package userlock

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

const optionalPartOfLesson4 = "Stage 4 shows how to prevent this: make stage4 SHOW=more"

// The lock has no Context, so it doesn't promise exclusion, and the race must count anyway.
func TestFollowingTheAdviceAboutAnAbandonedAttempt(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
	lock := Lock{Folder: lockFolder("abandoned_attempt"), Bounds: DefaultBounds(), Length: DefaultLength(), StopsEarly: true}
	c := conclude(t, lock)
	require.Equal(t, verdict.Broken, c.Verdict, c.Reason)
	shown := c.Violations[0]
	require.Equal(t, races.WaitAgain.Name, shown.Race, shown.Story)
	require.Equal(t, conclusion.TwoHolders, conclusion.ConsequenceOf(shown))
	require.Contains(t, conclusion.Remark(shown), "keep it in a local variable")
	require.Contains(t, adviceOf(c), optionalPartOfLesson4)

	source, err := os.ReadFile("testdata/locks/abandoned_attempt/lock.go")
	require.NoError(t, err)
	lock.Race = races.WaitAgain.Name
	letsItExpire := strings.Replace(string(source), `"DEL", KEYS[1]`, `"PEXPIRE", KEYS[1], 1`, 1)
	lock.Files = findings.Files{"lock.go": []byte(letsItExpire)}
	require.Equal(t, verdict.Broken, conclude(t, lock).Verdict)

	takesItsToken := strings.NewReplacer(
		"replies := make(chan reply)", "attempt, replies := *l, make(chan reply)",
		"l.TryLock(context", "attempt.TryLock(context",
		"_ = l.Unlock(ctx)", "_ = attempt.Unlock(ctx)",
		"return ctx.Err()", "l.token = rand.Text(); return ctx.Err()",
	)
	lock.Files = findings.Files{"lock.go": []byte(takesItsToken.Replace(string(source)))}
	conclude(t, lock).Last().Run.Require(t, verdict.Holds, oracle.Exclusion)
}

// These are replacements for timerLock. After an error, the lock keeps its token for the next call.
var (
	keepsToken = []string{
		"key, token string", "key, token, next string",
		"token, sent := rand.Text(), time.Now()", `if l.next == "" { l.next = rand.Text() }; token, sent := l.next, time.Now()`,
		"l.token = token", `l.token, l.next = token, ""`,
	}
	keepsOldLease = retriesWith(`local owner = redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2], 'GET')
		return (not owner or owner == ARGV[1]) and 1 or 0`)
	restartsLease = retriesWith(`local owner = redis.call('GET', KEYS[1])
		if owner and owner ~= ARGV[1] then return 0 end
		if redis.call('PTTL', KEYS[1]) < tonumber(ARGV[2]) then redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2]) end return 1`)
)

func retriesWith(script string) []string {
	acquire := "Eval(ctx, `" + script + "`, []string{l.key}, token, ttl.Milliseconds()).Bool()"
	return slices.Concat(keepsToken, []string{"SetNX(ctx, l.key, token, ttl).Result()", acquire})
}

func TestFollowingTheAdviceAboutARetry(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
	const newToken = "Don't reuse a failed attempt's owner token"
	c := conclude(t, timerLock(t, slices.Concat(correctTimer, keepsOldLease)...))
	require.Equal(t, verdict.Broken, c.Verdict, c.Reason)
	require.Contains(t, conclusion.Remark(c.Violations[0]), newToken, c.Violations[0].Story)
	require.Contains(t, adviceOf(c), optionalPartOfLesson4)

	c = conclude(t, timerLock(t, correctTimer...)) // it creates its token in the call
	require.Equal(t, verdict.Holds, c.Verdict, "%s%v", c.Reason, c.Broken)

	c = conclude(t, timerLock(t, slices.Concat(keepsTrying, restartsLease)...)) // its timer is late
	require.Equal(t, verdict.Broken, c.Verdict, c.Reason)
	for _, f := range c.Findings {
		require.NotContains(t, conclusion.Remark(f), newToken, f.Story)
	}
}
