package preflight_test

import (
	"context"
	"errors"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/preflight"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/support/toy"
	"redislocklab/simulations/locks"
)

// delays are what a call may do before its first command.
var delays = map[string]func(){
	"a tick":         func() { <-time.Tick(100 * time.Millisecond) },
	"a sleep":        func() { time.Sleep(time.Millisecond) },
	"a long sleep":   func() { time.Sleep(450 * time.Millisecond) },
	"a random delay": func() { time.Sleep(1 + rand.N(300*time.Millisecond)) },
}

// pollingAfter adds a Lock that calls delay and then polls.
func pollingAfter(delay func(), lock toy.Locker) locks.Subject {
	lock.Wait = func(ctx context.Context, l *toy.Locker, ttl time.Duration) error {
		delay()
		for {
			if taken, err := l.TryLock(ctx, ttl); taken || err != nil {
				return err
			}
			time.Sleep(70 * time.Millisecond)
		}
	}
	return lock.Subject()
}

func plainDelete(ctx context.Context, l *toy.Locker) error { return l.Client.Del(ctx, l.Key).Err() }

func withoutTTL(ctx context.Context, l *toy.Locker, _ time.Duration) (bool, error) {
	return l.Client.SetNX(ctx, l.Key, l.Token, 0).Result()
}

func withoutNX(ctx context.Context, l *toy.Locker, ttl time.Duration) (bool, error) {
	return true, l.Client.Set(ctx, l.Key, l.Token, ttl).Err()
}

func TestLockThatBeginsWithADelayGetsAVerdict(t *testing.T) {
	bugs := []struct {
		lock   toy.Locker
		race   string
		breaks oracle.Invariant
	}{
		{toy.Locker{Give: plainDelete}, "misdelete", oracle.OwnerOnly},
		{toy.Locker{Take: withoutTTL}, "crash-before-expire", oracle.NoOrphan},
		{toy.Locker{Take: withoutNX}, "handoff", oracle.Exclusion},
	}
	for name, delay := range delays {
		t.Run(name, func(t *testing.T) {
			for _, bug := range bugs {
				race, err := simulations.FindScenario(bug.race, simulations.Scenarios())
				require.NoError(t, err)

				correct := simulations.Play(t, race, pollingAfter(delay, toy.Locker{}), bug.breaks)
				require.Equal(t, verdict.Holds, correct.Verdict, "%s: %s", bug.race, correct)

				broken := simulations.Play(t, race, pollingAfter(delay, bug.lock), bug.breaks)
				require.Equal(t, verdict.Broken, broken.Verdict, "%s: %s", bug.race, broken)
				require.Equal(t, bug.breaks, broken.Violation.Invariant, "%s: %s", bug.race, broken)
			}
		})
	}
}

// delayed calls delay at the beginning of one method.
type delayed struct {
	locks.Locker
	method string
	delay  func()
}

func (l delayed) begin(method string) {
	if method == l.method {
		l.delay()
	}
}

func (l delayed) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	l.begin("TryLock")
	return l.Locker.TryLock(ctx, ttl)
}

func (l delayed) Unlock(ctx context.Context) error {
	l.begin("Unlock")
	return l.Locker.Unlock(ctx)
}

func (l delayed) Lock(ctx context.Context, ttl time.Duration) error {
	l.begin("Lock")
	return l.Locker.(locks.Waiter).Lock(ctx, ttl)
}

func (l delayed) Context() context.Context { return l.Locker.(locks.LossNotifier).Context() }

func withDelay(subject locks.Subject, method string, delay func()) locks.Subject {
	_, waits := subject.Sample().(locks.Waiter)
	_, tells := subject.Sample().(locks.LossNotifier)
	prompt := subject.New
	subject.New = func(client redis.UniversalClient, name string) locks.Locker {
		return delayed{prompt(client, name), method, delay}
	}
	return toy.Only(subject, toy.Offers{Waits: waits, Tells: tells})
}

// roundsUp rounds its TTL to whole seconds. It has a Context, because Result.Odd is set only for such locks.
var roundsUp = toy.Locker{
	Take: func(ctx context.Context, l *toy.Locker, ttl time.Duration) (bool, error) {
		return l.Client.SetNX(ctx, l.Key, l.Token, (ttl + time.Second - 1).Truncate(time.Second)).Result()
	},
	Tell: func(*toy.Locker) context.Context { return context.Background() },
}

func TestDelayChangesNoFinding(t *testing.T) {
	stage5 := simulations.Stages()[4]
	for kind, subject := range map[string]locks.Subject{
		"plain":                   toy.Locker{}.Subject(),
		"polls":                   pollingAfter(func() {}, toy.Locker{}),
		"rounds":                  roundsUp.Subject(),
		"renews":                  stage5,
		"renews and doesn't wait": toy.Only(stage5, toy.Offers{Tells: true}),
	} {
		want := preflight.Check(t, subject)
		require.Nil(t, want.Said, kind)
		require.Equal(t, kind == "rounds", want.Odd, kind)
		for name, delay := range delays {
			for _, method := range []string{"TryLock", "Lock", "Unlock"} {
				require.Equal(t, want, preflight.Check(t, withDelay(subject, method, delay)), "%s, with %s in %s", kind, name, method)
			}
		}
	}
}

// queue lists the holder and its waiters in the key, so the key doesn't show who holds the lock.
var queue = toy.Locker{
	Take: func(ctx context.Context, l *toy.Locker, ttl time.Duration) (bool, error) {
		return l.Client.Eval(ctx, `if redis.call('EXISTS', KEYS[1]) == 1 then return 0 end
			redis.call('HSET', KEYS[1], ARGV[1], 'holds')
			return redis.call('PEXPIRE', KEYS[1], ARGV[2])`, []string{l.Key}, l.Token, ttl.Milliseconds()).Bool()
	},
	Wait: func(ctx context.Context, l *toy.Locker, ttl time.Duration) error {
		for {
			if taken, err := l.TryLock(ctx, ttl); taken || err != nil {
				return err
			}
			l.Client.HSet(ctx, l.Key, l.Token, "waits")
			time.Sleep(70 * time.Millisecond)
		}
	},
	Give: plainDelete,
}

func TestQueueIsNoticedAfterADelay(t *testing.T) {
	for name, delay := range delays {
		found := preflight.Check(t, withDelay(queue.Subject(), "Lock", delay))
		require.Nil(t, found.Said, name)
		require.NotNil(t, found.Admission, name)

		looksFirst := queue
		looksFirst.Wait = func(ctx context.Context, l *toy.Locker, ttl time.Duration) error {
			l.Client.Exists(ctx, l.Key)
			delay()
			return queue.Wait(ctx, l, ttl)
		}
		require.NotNil(t, preflight.Check(t, looksFirst.Subject()).Admission, "%s after another command", name)
	}
}

// A test of admission would take such a lock for one that is never free.
func TestSlowTryLockWithAnUnclearKeyIsNotJudged(t *testing.T) {
	subject := locks.Subject{
		New: func(client redis.UniversalClient, _ string) locks.Locker { return deadline{client, time.Second} },
		Key: func(string) string { return "ends" },
	}
	said := preflight.Check(t, withDelay(subject, "TryLock", delays["a sleep"])).Said
	require.NotNil(t, said)
	require.Equal(t, cause.UnclearKey, said.Cause)
}

func TestFailedAcquisitionShowsItsError(t *testing.T) {
	failure := errors.New("no TTL")
	for call, lock := range map[string]toy.Locker{
		"Lock": {Wait: func(context.Context, *toy.Locker, time.Duration) error { return failure }},
		"TryLock": {
			Take: func(context.Context, *toy.Locker, time.Duration) (bool, error) { return false, failure },
			Wait: func(ctx context.Context, l *toy.Locker, ttl time.Duration) error {
				_, err := l.Attempt(ctx, ttl)
				return err
			},
		},
	} {
		for _, delay := range []time.Duration{0, 2 * time.Second} {
			said := preflight.Check(t, withDelay(lock.Subject(), call, func() { time.Sleep(delay) })).Said
			require.NotNil(t, said, call)
			require.Equal(t, cause.CannotAcquire, said.Cause, "%s", said)
			require.Contains(t, said.String(), call+": no TTL")
			require.False(t, said.Trace.Has(trace.StillFree), "%s", said)
		}
	}
}

// fastPoller describes a Lock that pauses only briefly between its attempts.
type fastPoller struct {
	delay, pause time.Duration // before the first attempt, and after each one
	neverEnters  bool          // it keeps polling even after it has set the key
}

// subject adds that Lock to the lock. After too many attempts, it fails the test instead of polling for minutes.
func (p fastPoller) subject(t *testing.T, lock toy.Locker) locks.Subject {
	const maxAttempts = 25_000
	lock.Wait = func(ctx context.Context, l *toy.Locker, ttl time.Duration) error {
		time.Sleep(p.delay)
		for range maxAttempts {
			taken, err := l.Client.SetNX(ctx, l.Key, l.Token, ttl).Result()
			if err != nil || (taken && !p.neverEnters) {
				return err
			}
			<-time.After(p.pause)
		}
		t.Errorf("Lock was still polling after %d attempts", maxAttempts)
		return errors.New("too many attempts")
	}
	return lock.Subject()
}

func TestLockThatPollsVeryFastGetsAVerdict(t *testing.T) {
	race, err := simulations.FindScenario("misdelete", simulations.Scenarios())
	require.NoError(t, err)
	for name, poller := range map[string]fastPoller{
		"100 ns":        {pause: 100},
		"1 ns":          {pause: 1},
		"after a delay": {delay: 123 * time.Millisecond, pause: 10 * time.Microsecond},
	} {
		t.Run(name, func(t *testing.T) {
			correct := simulations.Play(t, race, poller.subject(t, toy.Locker{}), oracle.OwnerOnly)
			require.Equal(t, verdict.Holds, correct.Verdict, "%s", correct)

			broken := simulations.Play(t, race, poller.subject(t, toy.Locker{Give: plainDelete}), oracle.OwnerOnly)
			require.Equal(t, verdict.Broken, broken.Verdict, "%s", broken)
			require.Equal(t, oracle.OwnerOnly, broken.Violation.Invariant, "%s", broken)
		})
	}
}

func TestLockThatPollsVeryFastForAFreeLockCannotAcquire(t *testing.T) {
	testlevel.Long(t)
	said := preflight.Check(t, fastPoller{pause: 100, neverEnters: true}.subject(t, toy.Locker{})).Said
	require.NotNil(t, said)
	require.Equal(t, cause.CannotAcquire, said.Cause)
}
