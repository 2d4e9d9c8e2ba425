package races_test

import (
	"context"
	"crypto/rand"
	"errors"
	"sync"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/toy"
	"redislocklab/simulations/locks"
	renewal "redislocklab/stage5_renewal"
)

type lock = toy.Locker

func setNX(ctx context.Context, l *lock, ttl time.Duration) (bool, error) {
	return l.Client.SetNX(ctx, l.Key, l.Token, ttl).Result()
}

func setNXInATransaction(ctx context.Context, l *lock, ttl time.Duration) (bool, error) {
	var set *redis.BoolCmd
	_, _ = l.Client.TxPipelined(ctx, func(p redis.Pipeliner) error { set = p.SetNX(ctx, l.Key, l.Token, ttl); return nil })
	return set.Result()
}

func expireKey(ctx context.Context, l *lock) error {
	if l.Client.Get(ctx, l.Key).Val() != l.Token {
		return nil
	}
	return l.Client.PExpire(ctx, l.Key, 0).Err()
}

func tryInALoop(ctx context.Context, l *lock, ttl time.Duration) (bool, error) {
	for {
		if taken, err := setNX(ctx, l, ttl); taken || err != nil {
			return taken, err
		}
	}
}

func giveUpEarly(ctx context.Context, l *lock, ttl time.Duration) error {
	for range 5 {
		if taken, err := setNX(ctx, l, ttl); taken || err != nil {
			return err
		}
		time.Sleep(100 * time.Millisecond)
	}
	return errors.New("busy")
}

func doNothing(context.Context, *lock) error { return nil }

func invalidScript(ctx context.Context, l *lock) error {
	return l.Client.Eval(ctx, `retrn redis.call('DEL', KEYS[1])`, []string{l.Key}).Err()
}

// takeHash stores the lock in a hash, and waiters in a second key. Only the lock's key is judged.
func takeHash(ctx context.Context, l *lock, ttl time.Duration) (bool, error) {
	return l.Client.Eval(ctx, `if redis.call('EXISTS', KEYS[1]) == 0 then
		redis.call('HSET', KEYS[1], ARGV[1], 1)
		return redis.call('PEXPIRE', KEYS[1], ARGV[2])
	end
	redis.call('RPUSH', KEYS[1] .. ':queue', ARGV[1])
	return 0`, []string{l.Key}, l.Token, ttl.Milliseconds()).Bool()
}

func releaseHash(ctx context.Context, l *lock) error {
	return l.Client.Eval(ctx, `return redis.call('HEXISTS', KEYS[1], ARGV[1]) == 1 and redis.call('DEL', KEYS[1])`,
		[]string{l.Key}, l.Token).Err()
}

// pollSlowly tries every four seconds, and nothing wakes it earlier.
func pollSlowly(ctx context.Context, l *lock, ttl time.Duration) error {
	for {
		if taken, err := l.TryLock(ctx, ttl); taken || err != nil {
			return err
		}
		time.Sleep(4 * time.Second)
	}
}

// keepLateLock returns when ctx ends, but keeps a lock that it acquires after that.
func keepLateLock(ctx context.Context, l *lock, ttl time.Duration) error {
	done := make(chan error, 1)
	go func() { done <- pollSlowly(context.WithoutCancel(ctx), l, ttl) }()
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// deleteOnce fails if there is no key to delete, also when the command is sent a second time.
func deleteOnce(ctx context.Context, l *lock) error {
	return errIfNotDeleted(l.Client.Eval(ctx, `return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('DEL', KEYS[1]) or 0`,
		[]string{l.Key}, l.Token))
}

// deleteWithReceipt stores for ten seconds that it deleted the key.
func deleteWithReceipt(ctx context.Context, l *lock) error {
	return errIfNotDeleted(l.Client.Eval(ctx, `if redis.call('GET', KEYS[1]) == ARGV[1] then
		redis.call('DEL', KEYS[1])
		redis.call('SET', KEYS[2], 1, 'PX', 10000)
	end
	return redis.call('EXISTS', KEYS[2])`, []string{l.Key, l.Key + l.Token}, l.Token))
}

func errIfNotDeleted(deleted *redis.Cmd) error {
	if n, err := deleted.Int(); n > 0 || err != nil {
		return err
	}
	return errors.New("not held")
}

func newTokenEachTime(ctx context.Context, l *lock, ttl time.Duration) error {
	for ctx.Err() == nil {
		l.Token = rand.Text()
		if taken, err := setNX(ctx, l, ttl); taken || err != nil {
			return err
		}
		time.Sleep(ttl / 100)
	}
	return ctx.Err()
}

// deleteWithWatch deletes in a transaction, on its own connection.
func deleteWithWatch(ctx context.Context, l *lock) error {
	return l.Client.Watch(ctx, func(tx *redis.Tx) error {
		if tx.Get(ctx, l.Key).Val() != l.Token {
			return errors.New("not held")
		}
		_, err := tx.TxPipelined(ctx, func(p redis.Pipeliner) error { return p.Del(ctx, l.Key).Err() })
		return err
	}, l.Key)
}

// Locks with a deliberate fault, to show that each race can detect it. Some correct locks show that it
// does not depend on how a lock is written.
func TestRacesDetectFaults(t *testing.T) {
	for _, test := range []struct {
		name string
		race string
		want verdict.Verdict
		lock lock
	}{
		{"correct", "crash-before-expire", verdict.Holds, lock{Take: setNX}},
		{"correct", "misdelete", verdict.Holds, lock{Take: setNX}},
		{"correct", "gc-pause", verdict.Holds, lock{Take: setNX}},
		{"a hash", "crash-before-expire", verdict.Holds, lock{Take: takeHash, Give: releaseHash}},
		{"a hash", "misdelete", verdict.Holds, lock{Take: takeHash, Give: releaseHash}},
		{"a hash", "gc-pause", verdict.Holds, lock{Take: takeHash, Give: releaseHash}},
		{"GET, then PEXPIRE 0", "gc-pause", verdict.Broken, lock{Take: setNX, Give: expireKey}},
		{"a release that does nothing", "gc-pause", verdict.Broken, lock{Take: setNX, Give: doNothing}},
		{"a release that fails", "gc-pause", verdict.Broken, lock{Take: setNX, Give: invalidScript}},
		{"waiters are not woken", "handoff", verdict.Broken, lock{Wait: pollSlowly}},
		{"waiters are not woken", "holder-crash", verdict.Broken, lock{Wait: pollSlowly}},
		{"a waiter gives up early", "handoff", verdict.Broken, lock{Wait: giveUpEarly}},
		{"a lock acquired too late is kept", "wait-budget", verdict.Broken, lock{Wait: keepLateLock}},
		{"a transaction loses its reply", "lost-reply", verdict.Broken, lock{Take: setNXInATransaction}},
		{"no receipt", "resent", verdict.Broken, lock{Give: deleteOnce}},
		{"a receipt", "resent", verdict.Holds, lock{Give: deleteWithReceipt}},
		{"a new token for each attempt", "resent", verdict.Broken, lock{Give: deleteWithReceipt, Wait: newTokenEachTime}},
		{"go-redis does not repeat commands after WATCH", "resent", verdict.Holds, lock{Give: deleteWithWatch}},
	} {
		t.Run(test.name+"/"+test.race, func(t *testing.T) {
			report := simulations.Play(t, find(t, test.race), test.lock.Subject())
			require.Equal(t, test.want, report.Verdict, "\n%s", report)
		})
	}
}

// lateNotice is stage 5, but reports a lost lease 0.8s too late, as if the lease had started with the reply.
type lateNotice struct{ *renewal.Lock }

func (l lateNotice) Context() context.Context {
	ctx, cancel := context.WithCancelCause(context.Background())
	context.AfterFunc(l.Lock.Context(), func() {
		time.AfterFunc(800*time.Millisecond, func() { cancel(renewal.ErrLost) })
	})
	return ctx
}

func TestPartitionDetectsLateNotice(t *testing.T) {
	report := simulations.Play(t, find(t, "partition"), locks.Subject{Name: "late notice", New: func(client redis.UniversalClient, name string) locks.Locker {
		return lateNotice{renewal.New(client, name)}
	}})
	report.Require(t, verdict.Broken, oracle.Told)
}

func find(t *testing.T, race string) world.Scenario {
	scenario, err := simulations.FindScenario(race, simulations.Scenarios())
	require.NoError(t, err)
	return scenario
}

// A lock that tries in a loop without a pause does not stop the clock.
func TestLoopWithoutPause(t *testing.T) {
	report := simulations.Play(t, find(t, "misdelete"), lock{Take: tryInALoop}.Subject())
	require.Equal(t, verdict.Holds, report.Verdict, "\n%s", report)
	require.Greater(t, report.Trace.Commands(), 20)
}

// The lock receives the replies to all commands before the lost one.
func TestLostReplyAffectsOneCommand(t *testing.T) {
	var replies []int64
	count := func(ctx context.Context, l *lock, ttl time.Duration) (bool, error) {
		n, err := l.Client.Incr(ctx, "fence").Result()
		if err != nil {
			return false, err
		}
		replies = append(replies, n)
		return setNX(ctx, l, ttl)
	}
	simulations.Play(t, find(t, "lost-reply"), lock{Take: count}.Subject())
	require.NotEmpty(t, replies)
	require.NotContains(t, replies, int64(0), "INCR never returns 0")
}

// constant returns the same result to every process, and sends nothing.
type constant bool

func (c constant) TryLock(context.Context, time.Duration) (bool, error) { return bool(c), nil }
func (c constant) Unlock(context.Context) error                         { return nil }
func (c constant) Lock(context.Context, time.Duration) error            { return nil }

// A race must not hold only because nothing happens in it.
func TestLockThatDoesNothingIsBroken(t *testing.T) {
	for _, scenario := range simulations.Scenarios() {
		for _, result := range []constant{true, false} {
			report := simulations.Play(t, scenario, locks.Subject{
				Name: "constant",
				New:  func(redis.UniversalClient, string) locks.Locker { return result },
			})
			require.Equal(t, verdict.Broken, report.Verdict, "%s, %v\n%s", scenario.Name, result, report)
		}
	}
}

// A process whose TryLock was refused does not call Unlock, which may panic then.
func TestLostReplyDoesNotUnlockAfterARefusal(t *testing.T) {
	var held sync.Map
	take := func(ctx context.Context, l *lock, ttl time.Duration) (bool, error) {
		taken, err := setNX(ctx, l, ttl)
		if taken {
			held.Store(l, true)
		}
		return taken, err
	}
	give := func(ctx context.Context, l *lock) error {
		if _, found := held.LoadAndDelete(l); !found {
			panic("not held")
		}
		return l.Client.Del(ctx, l.Key).Err()
	}
	simulations.Play(t, find(t, "lost-reply"), lock{Take: take, Give: give}.Subject()).Require(t, verdict.Broken, oracle.NoOrphan)
}

// otherClient is a lock whose client reconnects by itself after its connection broke, and sends the command again or
// does not.
type otherClient struct {
	client redis.UniversalClient
	key    string
	resend bool
}

func (o otherClient) do(ctx context.Context, args ...any) (reply any, err error) {
	ctx = clienthook.ReportDisconnect(ctx)
	reply, err = o.client.Do(ctx, args...).Result()
	if o.resend && errors.Is(err, clienthook.ErrDisconnected) {
		reply, err = o.client.Do(ctx, args...).Result()
	}
	return reply, err
}

func (o otherClient) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	_, err := o.do(ctx, "set", o.key, "mine", "nx", "px", ttl.Milliseconds())
	if errors.Is(err, redis.Nil) {
		return false, nil
	}
	return err == nil, err
}

func (o otherClient) Unlock(ctx context.Context) error {
	deleted, err := o.do(ctx, "del", o.key)
	if err == nil && deleted == int64(0) {
		err = errors.New("not held")
	}
	return err
}

func TestOtherClientDecidesWhetherToResend(t *testing.T) {
	race, err := simulations.FindScenario("resent", simulations.Scenarios())
	require.NoError(t, err)
	for resend, want := range map[bool]verdict.Verdict{true: verdict.Broken, false: verdict.Holds} {
		report := simulations.Play(t, race, locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
			return otherClient{client, "lock:{" + name + "}", resend}
		}})
		require.Equal(t, want, report.Verdict, "resend: %t\n%s", resend, report)
	}
}
