package examine

import (
	"context"
	"crypto/rand"
	"errors"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/locks"
)

// handleLock is an adapter that keeps a token as its handle. It is correct unless it has a slip.
type handleLock struct {
	client           redis.UniversalClient
	key, token, slip string
	released         bool
}

func (l *handleLock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	if l.slip == "trusts its token" && l.token != "" {
		return true, nil
	}
	token := rand.Text()
	acquired, err := l.client.SetNX(ctx, l.key, token, ttl).Result()
	switch {
	case l.slip == "stores no token":
	case l.slip == "stores another token":
		l.token = rand.Text()
	case acquired, l.slip == "refusal replaces the token":
		l.token = token
	case l.slip == "refusal clears the token":
		l.token = ""
	}
	return acquired || l.slip == "ignores the reply", err
}

func (l *handleLock) Unlock(ctx context.Context) error {
	if l.token == "" || l.released && l.slip == "releases only once" {
		return errors.New("not held")
	}
	if l.slip == "unlocks with a cancelled context" {
		var cancel context.CancelFunc
		ctx, cancel = context.WithCancel(ctx)
		cancel()
	}
	key := l.key
	if l.slip == "releases another key" {
		key += "!"
	}
	err := l.client.Eval(ctx, ReleaseScript, []string{key}, l.token).Err()
	l.token, l.released = "", true
	return err
}

type handleWaiter struct{ *handleLock }

func (l handleWaiter) Lock(ctx context.Context, ttl time.Duration) error {
	for ctx.Err() == nil {
		if acquired, err := l.TryLock(ctx, ttl); acquired || err != nil {
			return err
		}
		time.Sleep(100 * time.Millisecond)
	}
	return ctx.Err()
}

// handleNotifier panics in Context unless it is held. With the slip "always panics", it does so then too.
type handleNotifier struct{ *handleLock }

func (l handleNotifier) Context() context.Context {
	if l.token == "" || l.slip == "always panics" {
		panic("no handle")
	}
	return context.Background()
}

func handleSubject(slip string, wrap func(*handleLock) locks.Locker) locks.Subject {
	return locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
		return wrap(&handleLock{client: client, key: "lock:{" + name + "}", slip: slip})
	}}
}

func withLock(l *handleLock) locks.Locker    { return handleWaiter{l} }
func withContext(l *handleLock) locks.Locker { return handleNotifier{l} }

func TestASlipInTheStateIsNamed(t *testing.T) {
	const (
		storeAfterSuccess = "was refused.*only after a success"
		noCommand         = "^Unlock sent no command"
		compare           = "Compare the key and the token"
	)
	for _, test := range []struct {
		slip, race, schedule, remark string
		hasLesson                    bool
	}{
		{"refusal replaces the token", "", "Seq:a1.try,a1.try,a1.unlock", storeAfterSuccess, false},
		{"refusal clears the token", "", "Seq:a1.try,a1.try,a1.unlock", storeAfterSuccess, false},
		{"refusal clears the token", "", "Seq:a1.try,a1.lock,a1.unlock", storeAfterSuccess, false},
		{"releases only once", "", "Seq:a1.try,a1.unlock,a1.try,a1.unlock", noCommand, false},
		{"trusts its token", "", "Seq:a1.try,wait,b1.try,a1.try", `^At [\d.]+s, A's TryLock reported success without sending`, false},
		{"trusts its token", "", "Seq:a1.try,wait,b1.try,a1.lock", "A's Lock reported success without sending.*own state", false},
		{"stores no token", "misdelete", "", noCommand, false},
		{"stores another token", "misdelete", "", compare, false},
		{"releases another key", "misdelete", "", compare, false},

		// These runs look similar, but have other causes.
		{"ignores the reply", "simultaneous", "", "^$", true},
		{"", "lost-reply", "", "^$", true},
		{"unlocks with a cancelled context", "misdelete", "", "^$", false},
	} {
		t.Run(test.slip+" "+test.race+test.schedule, func(t *testing.T) {
			s := sessionFor(t, "")
			s.subject, s.Race, s.Schedule = handleSubject(test.slip, withLock), test.race, test.schedule
			c := concludeWithoutRules(s)
			found := c.Last()
			require.Equal(t, verdict.Broken, found.Verdict, found.Run)
			require.Regexp(t, test.remark, conclusion.Remark(found), found.Run)
			require.Equal(t, test.hasLesson, c.Solution(found) != "", found.Run)
		})
	}
}

func TestARefusalIsNotBlamedForAReleaseThatWasLost(t *testing.T) {
	found := resultOf(t, "watchdog; stops after the release; never stops after an error", "", "Seq:a1.try,a1.try,a1.unlock-lost")
	require.Equal(t, verdict.Broken, found.Verdict, found.Run)
	require.NotEqual(t, cause.RefusalForgets, found.Cause, found.Run)
}

// keepsToken forgets its token only after a release that has deleted the key.
type keepsToken struct{ handleWaiter }

func (l keepsToken) Unlock(ctx context.Context) error {
	deleted, err := l.client.Eval(ctx, ReleaseScript, []string{l.key}, l.token).Bool()
	if deleted {
		l.token = ""
	}
	return err
}

func TestASilentSuccessIsNamedInARace(t *testing.T) {
	s := sessionFor(t, "")
	s.subject = handleSubject("trusts its token", func(l *handleLock) locks.Locker { return keepsToken{handleWaiter{l}} })
	s.Race = "gc-pause"
	found := concludeWithoutRules(s).Last()
	require.Contains(t, conclusion.Remark(found), "At 12s, A's TryLock reported success without sending a command", found.Run)
}

func TestANilCheckIsAdvisedOnlyIfContextPanicsWithoutTheLock(t *testing.T) {
	subject := handleSubject("", withContext)
	require.Equal(t, cause.PanicInContext, problemOf(t, ruleNamed(subject, "context: not held"), subject).Cause)
	rule := findings.Finding{Verdict: verdict.Broken, RuleName: "context: not held", Cause: cause.PanicInContext}
	c := conclusion.Of(findings.Judged{Findings: []findings.Finding{{Race: "misdelete", Verdict: verdict.Holds}, rule}}, "", "", false)
	require.Regexp(t, "calls Context while no lock is held.*nil check", conclusion.Remark(c.Violations[0]))

	s := sessionFor(t, "")
	s.subject, s.Race = handleSubject("always panics", withContext), "misdelete"
	found := concludeWithoutRules(s).Last()
	require.Equal(t, cause.Panic, found.Cause)
	require.Empty(t, conclusion.Remark(found))
}
