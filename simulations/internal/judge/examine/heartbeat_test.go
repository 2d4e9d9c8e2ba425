package examine

import (
	"context"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/toy"
	"redislocklab/simulations/locks"
)

// member refreshes a key of its own from its first acquisition on. If it leaks, it also keeps renewing the lock.
type member struct {
	*scriptedLock
	leaks, beats bool
}

func (l *member) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	acquired, err := l.scriptedLock.TryLock(ctx, ttl)
	if acquired && !l.beats {
		l.beats = true
		go l.beat(l.token)
	}
	return acquired, err
}

func (l *member) beat(token string) {
	for ctx := context.Background(); l.client.Set(ctx, "alive", 1, time.Minute).Err() == nil; time.Sleep(3100 * time.Millisecond) {
		if l.leaks {
			_ = l.run(ctx, "Eval", ifOwner+"return 1", token)
		}
	}
}

func TestAHeartbeatMayOutlastUnlockButARenewalMayNot(t *testing.T) {
	for leaks, want := range map[bool]verdict.Verdict{false: verdict.Holds, true: verdict.Broken} {
		s := sessionFor(t, "", oracle.NoOrphan)
		s.subject = locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
			return &member{scriptedLock: &scriptedLock{client: client, key: "lock:{" + name + "}", stop: func() {}}, leaks: leaks}
		}}
		s.Race, s.Bounds.Actors = "after-unlock", 1
		for _, found := range []findings.Finding{concludeWithoutRules(s).Last(), s.explore(explorationOf(s.Bounds))} {
			require.Equal(t, want, found.Verdict, "%s: %s", found.Step, found.Run)
		}
	}
}

// busyHolder runs beat three times per TTL while it holds the lock.
func busyHolder(beat func(context.Context, *toy.Locker)) locks.Subject {
	return toy.Locker{Take: func(ctx context.Context, l *toy.Locker, ttl time.Duration) (bool, error) {
		n, err := l.Attempt(ctx, ttl)
		for i := range 2 * n {
			time.AfterFunc(time.Duration(i+1)*ttl/3, func() { beat(ctx, l) })
		}
		return n > 0, err
	}}.Subject()
}

func TestOnlyARenewalShowsAWatchdog(t *testing.T) {
	const renew = `return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('PEXPIRE', KEYS[1], 10000) or 0`
	type lock = *toy.Locker
	for name, c := range map[string]struct {
		renews bool
		beat   func(context.Context, lock)
	}{
		"a status key":              {false, func(ctx context.Context, l lock) { l.Client.Set(ctx, "alive", 1, time.Minute) }},
		"a status key for the lock": {false, func(ctx context.Context, l lock) { l.Client.Set(ctx, l.Key+":seen", 1, time.Minute) }},
		"a flag that is not set":    {false, func(ctx context.Context, l lock) { l.Client.Get(ctx, "workers:stop") }},
		"a key that exists":         {false, func(ctx context.Context, l lock) { l.Client.SetNX(ctx, "alive", 1, time.Minute) }},
		"a set of workers":          {false, func(ctx context.Context, l lock) { l.Client.ZAdd(ctx, "workers", redis.Z{Member: "me"}) }},
		"a script without a reply":  {false, func(ctx context.Context, l lock) { l.Client.Eval(ctx, "redis.call('INCR', 'beats')", nil) }},
		"a message with the name":   {false, func(ctx context.Context, l lock) { l.Client.Publish(ctx, l.Key+":alive", "") }},
		"a status key that expires": {false, func(ctx context.Context, l lock) {
			l.Client.HSet(ctx, "order-service:workers", "state", "busy")
			l.Client.Expire(ctx, "order-service:workers", time.Minute)
		}},

		"SET XX of a companion key": {true, func(ctx context.Context, l lock) {
			l.Client.SetNX(ctx, l.Key+":info", "host", time.Minute)
			l.Client.Do(ctx, "SET", l.Key+":info", "host", "PX", 60000, "XX")
		}},
		"SET XX of a status key": {false, func(ctx context.Context, l lock) {
			l.Client.SetNX(ctx, "alive", 1, time.Minute)
			l.Client.SetXX(ctx, "alive", 1, time.Minute)
		}},
		"PEXPIRE of a companion key": {true, func(ctx context.Context, l lock) {
			l.Client.SetNX(ctx, l.Key+":info", "host", time.Minute)
			l.Client.PExpire(ctx, l.Key+":info", time.Minute)
		}},
		"a renewal":                  {true, func(ctx context.Context, l lock) { l.Client.Eval(ctx, renew, []string{l.Key}, l.Token) }},
		"a renewal without a token":  {true, func(ctx context.Context, l lock) { l.Client.PExpire(ctx, l.Key, time.Minute) }},
		"a script for the wrong key": {true, func(ctx context.Context, l lock) { l.Client.Eval(ctx, renew, []string{""}, l.Token) }},
		"a token as bytes":           {true, func(ctx context.Context, l lock) { l.Client.Eval(ctx, renew, []string{""}, []byte(l.Token)) }},
		"Do with the wrong key":      {true, func(ctx context.Context, l lock) { l.Client.Do(ctx, "pexpire", "mutex", 1000) }},
		"a script with the name":     {true, func(ctx context.Context, l lock) { l.Client.Eval(ctx, "return 0", nil, nameOfSample) }},
		"PEXPIRE of the wrong key":   {true, func(ctx context.Context, l lock) { l.Client.PExpire(ctx, "", time.Minute) }},
		"GET of the wrong key":       {true, func(ctx context.Context, l lock) { l.Client.Get(ctx, "") }},
	} {
		s := sessionFor(t, "")
		s.subject = busyHolder(c.beat)
		s.examine()
		require.Equal(t, c.renews, s.results.Renews != nil, name)
	}
}

func TestNoLessonIsNamedForARefusalThatExtendsTheLease(t *testing.T) {
	s := sessionFor(t, "")
	s.subject = toy.Locker{Take: func(ctx context.Context, l *toy.Locker, ttl time.Duration) (bool, error) {
		n, err := l.Attempt(ctx, ttl)
		if n == 0 && err == nil {
			l.Client.PExpire(ctx, l.Key, ttl)
		}
		return n > 0, err
	}}.Subject()
	s.Race = "misdelete"
	c := concludeWithoutRules(s)
	require.Equal(t, trace.LeaseChanged, c.Violations[0].Conflict().Conflict.Kind)
	require.Empty(t, c.Solution(c.Violations[0]))
}

func TestResultNamesWhatTheJudgeTookForAWatchdog(t *testing.T) {
	type lock = *toy.Locker
	for named, beat := range map[string]func(context.Context, lock){
		"PTTL lock:{order}": func(ctx context.Context, l lock) { l.Client.PTTL(ctx, l.Key) },
		"PEXPIRE lock:{order}:alive": func(ctx context.Context, l lock) {
			_, _ = l.Client.TxPipelined(ctx, func(tx redis.Pipeliner) error {
				tx.Set(ctx, "workers", 1, time.Minute)
				return tx.PExpire(ctx, l.Key+":alive", time.Minute).Err()
			})
		},
		`EVAL ""`: func(ctx context.Context, l lock) { l.Client.Eval(ctx, renewScript, []string{""}, l.Token, 10000) },

		// This one is a watchdog, which stops too early.
		"": func(ctx context.Context, l lock) { l.Client.Eval(ctx, renewScript, []string{l.Key}, l.Token, 10000) },
	} {
		s := sessionFor(t, "")
		s.subject, s.Race = busyHolder(beat), "long-work"
		c := concludeWithoutRules(s)
		advice := strings.Join(c.Guidance, " ")
		require.Equal(t, verdict.Broken, c.Verdict, named)
		if named == "" {
			require.NotContains(t, advice, "The judge took")
		} else {
			require.Regexp(t, "The judge took "+regexp.QuoteMeta(named)+" for a watchdog.*turn it off", advice)
		}
	}
}

func TestOtherBugIsNotBlamedOnWhatTheJudgeTookForAWatchdog(t *testing.T) {
	polls := busyHolder(func(ctx context.Context, l *toy.Locker) { l.Client.PTTL(ctx, l.Key) })
	s := sessionFor(t, "", oracle.Exclusion) // it would break this promise without its goroutine too
	s.subject, s.Race = polls, "overrun"
	c := concludeWithoutRules(s)
	require.Equal(t, verdict.Broken, c.Verdict)
	require.NotContains(t, strings.Join(c.Guidance, " "), "The judge took")

	s = sessionFor(t, "")
	s.subject, s.Race = polls, "simultaneous"
	require.NotContains(t, strings.Join(concludeWithoutRules(s).Guidance, " "), "The judge took")
}
