package examine

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/locks"
)

// reentrantLock is a flawedLock whose holder's TryLock does what again says.
type reentrantLock struct {
	*flawedLock
	again func(ctx context.Context, l *flawedLock, ttl time.Duration) bool
}

func (l reentrantLock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	if l.stop != nil {
		return l.again(ctx, l.flawedLock, ttl), nil
	}
	return l.flawedLock.TryLock(ctx, ttl)
}

func (l *flawedLock) ownsKey(ctx context.Context) bool {
	return l.client.Get(ctx, l.key).Val() == l.token
}

var reentries = map[string]func(ctx context.Context, l *flawedLock, ttl time.Duration) bool{
	"GET, then SET": func(ctx context.Context, l *flawedLock, ttl time.Duration) bool {
		return l.ownsKey(ctx) && l.client.Set(ctx, l.key, l.token, ttl).Err() == nil
	},
	"GET, then PEXPIRE": func(ctx context.Context, l *flawedLock, ttl time.Duration) bool {
		return l.ownsKey(ctx) && l.client.PExpire(ctx, l.key, ttl).Val()
	},
	"a script": func(ctx context.Context, l *flawedLock, ttl time.Duration) bool {
		return l.client.Eval(ctx, renewScript, []string{l.key}, l.token, ttl.Milliseconds()).Val() == int64(1)
	},
	"only GET":   func(ctx context.Context, l *flawedLock, _ time.Duration) bool { return l.ownsKey(ctx) },
	"no command": func(context.Context, *flawedLock, time.Duration) bool { return true },
	"refuses":    func(ctx context.Context, l *flawedLock, _ time.Duration) bool { l.ownsKey(ctx); return false },
	"blocks":     func(ctx context.Context, _ *flawedLock, _ time.Duration) bool { <-ctx.Done(); return false },
}

func judgeReentry(t *testing.T, words, reentry string) conclusion.Conclusion {
	s := sessionFor(t, words)
	plain := s.subject.New
	s.subject = locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
		return reentrantLock{plain(client, name).(*flawedLock), reentries[reentry]}
	}}
	s.Bounds.Actors = 1 // the explorer never re-enters
	return concludeWithoutRules(s)
}

func TestReentryMustCheckAndRenewInOneStep(t *testing.T) {
	for _, words := range testlevel.Choose([]string{""}, []string{"", "watchdog"}) {
		for _, reentry := range []string{"GET, then SET", "GET, then PEXPIRE"} {
			t.Run(words+"/"+reentry, func(t *testing.T) {
				c := judgeReentry(t, words, reentry)
				require.Equal(t, []oracle.Invariant{oracle.OwnerOnly}, c.Broken)
				require.Equal(t, races.ReentryPause.Name, c.Violations[0].Race)
				require.Contains(t, conclusion.Remark(c.Violations[0]), "check the owner and renew the lease in one atomic step")
				require.Empty(t, c.Solution(c.Violations[0]), "no stage is reentrant")
			})
		}
	}
}

func TestCorrectLockPassesOrSkipsTheReentry(t *testing.T) {
	testlevel.Long(t)
	for _, words := range []string{"", "watchdog"} {
		for reentry, isTested := range map[string]bool{
			"a script": true, "only GET": true, "no command": false, "refuses": false, "blocks": false,
		} {
			t.Run(words+"/"+reentry, func(t *testing.T) {
				c := judgeReentry(t, words, reentry)
				require.Equal(t, verdict.Holds, c.Verdict, c.Reason)
				_, played := c.Race(races.ReentryPause.Name)
				require.Equal(t, isTested, played)
				require.NotContains(t, fmt.Sprint(c.Scope()), races.ReentryPause.Name)
			})
		}
	}
}

// The watchdog also renews after the pause in a re-entry, but the re-entry isn't to blame.
func TestReentryIsNotBlamedForTheWatchdog(t *testing.T) {
	testlevel.Long(t)
	c := judgeReentry(t, "watchdog; plain expire", "a script")
	require.Equal(t, oracle.OwnerOnly, c.Violations[0].Invariant)
	require.NotEqual(t, races.ReentryPause.Name, c.Violations[0].Race)
}

// reenter reports whether the holder may enter again without a new acquisition.
func (l *renewingLock) reenter(ctx context.Context, ttl time.Duration) bool {
	switch l.bug {
	case "re-enters with a script":
		return l.run(ctx, renewScript, l.token, ttl.Milliseconds()).Val() == int64(1)
	case "re-enters with GET and SET":
		return l.Get(ctx, l.key).Val() == l.token && l.Set(ctx, l.key, l.token, ttl).Err() == nil
	case "waits for its own hold":
		for l.Get(ctx, l.key).Val() == l.token {
			time.Sleep(20 * time.Millisecond)
		}
	}
	return l.bug == "trusts its flag"
}

func TestReentryOfAProgramInRealTime(t *testing.T) {
	testlevel.Long(t)
	server := realredis.Start(t)
	connect := realredis.Redis{Connect: func() redis.UniversalClient { return server.Client() }}
	for behaviour, want := range map[string]verdict.Verdict{
		"re-enters with GET and SET": verdict.Broken,
		"re-enters with a script":    verdict.Holds,
		"waits for its own hold":     verdict.NotOffered,
		"":                           verdict.NotOffered,
	} {
		t.Run(behaviour, func(t *testing.T) {
			s := programSession(t, CommandFor(t, RenewingPrefix+behaviour))
			s.useKind()
			defer s.kind.(*program).processes.Close()
			s.traits = races.Traits{Renews: []string{"TryLock"}, Program: true}
			step := s.serverStep(connect, races.ReentryPause, InRealTime)
			found := step.run(step.Finding) // ErrSlow is no reason to skip, because a lock that polls must not cause it
			require.Equal(t, want, found.Verdict, "%s%s", found.Reason, found.Run)
		})
	}
}
