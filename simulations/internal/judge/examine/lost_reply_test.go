package examine

import (
	"context"
	"crypto/rand"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/locks"
)

// exploreAlone explores one process that loses a reply, as the judge does.
func exploreAlone(s *session) verdict.Report {
	s.Bounds.Actors, s.Bounds.Expiries, s.Bounds.Faults, s.Bounds.OnlyFaults = 1, 1, 1, "ro"
	s.examine()
	return *s.exploreOnce(s.firstBounds()).Run
}

func TestLostReplyCountsOnlyOnRequest(t *testing.T) {
	for _, promises := range [][]oracle.Invariant{nil, only(oracle.NoOrphan)} {
		want := verdict.Holds
		if promises != nil {
			want = verdict.Broken
		}
		exploreAlone(sessionFor(t, "waits", promises...)).Require(t, want, oracle.NoOrphan)

		s := sessionFor(t, "waits", promises...)
		s.Race = "lost-reply"
		c := concludeWithoutRules(s)
		c.Last().Run.Require(t, verdict.Broken, oracle.NoOrphan)
		require.Equal(t, want, c.Verdict)
		require.Equal(t, want == verdict.Holds, strings.Contains(c.RemarkOfReplay(), "doesn't count"))
		require.Equal(t, want == verdict.Holds, strings.Contains(strings.Join(c.NotTested, " "), "Recovery from a lost reply"))
	}
}

func TestScheduleWithALostReplyBreaksOnlyOnRequest(t *testing.T) {
	schedule := exploreAlone(sessionFor(t, "waits", oracle.NoOrphan)).Schedule
	replay := func(promises ...oracle.Invariant) verdict.Verdict {
		s := sessionFor(t, "waits", promises...)
		s.Schedule, s.Bounds.Actors, s.Bounds.Expiries, s.Bounds.Faults = schedule, 1, 1, 1
		return concludeWithoutRules(s).Last().Verdict
	}
	require.Equal(t, verdict.Broken, replay(oracle.NoOrphan))
	require.Equal(t, verdict.Stopped, replay())
}

func TestExerciseMustRecoverFromALostReply(t *testing.T) {
	s := sessionFor(t, "waits")
	s.Checklist = &Checklist{Explorations: []explorer.Bounds{{Actors: 1, Faults: 1, OnlyFaults: "r"}}}
	steps := s.checklistSteps()
	last := steps[len(steps)-1]
	last.run(last.Finding).Run.Require(t, verdict.Broken, oracle.NoOrphan)
}

func TestOtherDelaysStillCount(t *testing.T) {
	for lock, remark := range map[string]string{
		"leaves a late key":         "",
		"releases with the context": "WithoutCancel",
		"checks the context":        "instead of returning early",
	} {
		t.Run(lock, func(t *testing.T) {
			s := sessionFor(t, "waits; "+lock)
			s.Bounds.Actors, s.Bounds.Expiries, s.Bounds.Faults = 1, 1, 1
			c := concludeWithoutRules(s)
			require.Contains(t, c.Broken, oracle.NoOrphan)
			found := c.Violations[0]
			require.Equal(t, conclusion.Delay, conclusion.ConsequenceOf(found), found.Story)
			require.False(t, found.HasEvent(trace.ReplyLost), found.Story)
			require.Contains(t, conclusion.Remark(found), remark)
			require.Equal(t, "4", c.Solution(found))
		})
	}
}

// countingLock is reentrant and counts its acquisitions in Redis, so a lost reply leaves a count that Unlock doesn't remove.
type countingLock struct {
	watchdog   string // "stops at Unlock", "stops at a count of 0" or "none"
	client     redis.UniversalClient
	key, owner string
	stop       context.CancelFunc
}

func (l *countingLock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	const script = `if redis.call('EXISTS', KEYS[1]) > redis.call('HEXISTS', KEYS[1], ARGV[1]) then return 0 end
		redis.call('HINCRBY', KEYS[1], ARGV[1], 1) return redis.call('PEXPIRE', KEYS[1], ARGV[2])`
	acquired, err := l.client.Eval(ctx, script, []string{l.key}, l.owner, ttl.Milliseconds()).Bool()
	if acquired && l.watchdog != "none" {
		l.stop()
		var held context.Context
		held, l.stop = context.WithCancel(context.Background())
		go l.watch(held, ttl)
	}
	return acquired, err
}

func (l *countingLock) watch(held context.Context, ttl time.Duration) {
	const script = "return redis.call('HEXISTS', KEYS[1], ARGV[1]) == 1 and redis.call('PEXPIRE', KEYS[1], ARGV[2]) or 0"
	for renewed := true; renewed; {
		select {
		case <-held.Done():
			return
		case <-time.After(ttl * 3 / 10):
			renewed, _ = l.client.Eval(held, script, []string{l.key}, l.owner, ttl.Milliseconds()).Bool()
		}
	}
}

func (l *countingLock) Lock(ctx context.Context, ttl time.Duration) error {
	for ; ctx.Err() == nil; time.Sleep(100 * time.Millisecond) {
		if acquired, err := l.TryLock(ctx, ttl); acquired || err != nil {
			return err
		}
	}
	return ctx.Err()
}

func (l *countingLock) Unlock(ctx context.Context) error {
	const script = `if redis.call('HEXISTS', KEYS[1], ARGV[1]) == 0 then return -1 end
		local count = redis.call('HINCRBY', KEYS[1], ARGV[1], -1) if count == 0 then redis.call('DEL', KEYS[1]) end return count`
	count, err := l.client.Eval(context.WithoutCancel(ctx), script, []string{l.key}, l.owner).Int()
	if count <= 0 || l.watchdog == "stops at Unlock" {
		l.stop()
	}
	if count < 0 {
		return errors.New("not held")
	}
	return err
}

func TestKeyAfterALostReplyMustExpire(t *testing.T) {
	for watchdog, want := range map[string]conclusion.Consequence{
		"none": conclusion.Delay, "stops at Unlock": conclusion.Delay, "stops at a count of 0": conclusion.Blocked,
	} {
		for _, race := range []string{"lost-reply", "resent"} {
			t.Run(race+"/"+watchdog, func(t *testing.T) {
				s := sessionFor(t, "")
				s.Race, s.subject = race, locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
					return &countingLock{watchdog, client, "lock:{" + name + "}", rand.Text(), func() {}}
				}}
				c := concludeWithoutRules(s)
				c.Last().Run.Require(t, verdict.Broken, oracle.NoOrphan)
				require.Equal(t, want, conclusion.ConsequenceOf(c.Last()), c.Last().Story)
				require.Equal(t, want == conclusion.Blocked, c.IsViolation(c.Last()), c.Last().Story)
			})
		}
	}
}
