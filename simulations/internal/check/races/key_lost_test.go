package races_test

import (
	"context"
	"crypto/rand"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/locks"
)

// lateKeeper tells its holder a fixed time after the acquisition, whatever its renewals return.
type lateKeeper struct {
	*keeper
	tellsAfter time.Duration
}

func (design lateKeeper) subject() locks.Subject {
	return locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
		k := design
		k.keeper = keeperWith("").New(client, name).(*keeper)
		return k
	}}
}

func (k lateKeeper) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	acquired, err := k.Locker.TryLock(ctx, ttl)
	if acquired {
		k.held, k.cancel = context.WithTimeout(ctx, k.tellsAfter)
		go k.watch(k.held, ttl)
	}
	return acquired, err
}

func (k lateKeeper) watch(held context.Context, ttl time.Duration) {
	for {
		select {
		case <-held.Done():
			return
		case <-time.After(ttl / 3):
		}
		k.client.PExpire(held, k.key, ttl)
	}
}

func TestHolderMustLearnOfALostKeyWithinOneAndAHalfLeases(t *testing.T) {
	for delay, want := range map[time.Duration]verdict.Verdict{
		4 * time.Second:          verdict.Holds,
		14999 * time.Millisecond: verdict.Holds,
		15001 * time.Millisecond: verdict.Broken,
		time.Hour:                verdict.Broken,
	} {
		report := playWithWatchdog(t, "key-lost", lateKeeper{tellsAfter: delay}.subject())
		report.Require(t, want, oracle.Told)
		if last := report.Trace[len(report.Trace)-1]; want == verdict.Broken {
			require.Equal(t, 15*time.Second, last.At)
			require.Equal(t, trace.KeyLost, report.Trace[last.Against-1].Kind)
		}
	}
}

// scriptedWatchdog renews with a script, and tells its holder unless that returns true. KEYS[2] is an optional second key,
// which also keeps other processes out.
type scriptedWatchdog struct {
	renewal   string
	secondKey bool

	client redis.UniversalClient
	keys   []string
	held   context.Context
	cancel context.CancelFunc
}

func (design scriptedWatchdog) subject() locks.Subject {
	return locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
		w := design
		w.client, w.keys, w.cancel = client, []string{stage3.KeyOf(name)}, func() {}
		if w.secondKey {
			w.keys = append(w.keys, "info:"+name)
		}
		return &w
	}}
}

func (w *scriptedWatchdog) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	const acquire = `if redis.call('EXISTS', unpack(KEYS)) > 0 then return 0 end
		for _, key in ipairs(KEYS) do redis.call('SET', key, ARGV[1], 'PX', ARGV[2]) end return 1`
	args := []any{rand.Text(), ttl.Milliseconds()}
	if acquired, err := w.client.Eval(ctx, acquire, w.keys, args...).Bool(); !acquired {
		return false, err
	}
	held, cancel := context.WithCancel(ctx)
	w.held, w.cancel = held, cancel
	go func() {
		defer cancel()
		for renewed := true; renewed; renewed, _ = w.client.Eval(held, w.renewal, w.keys, args...).Bool() {
			select {
			case <-held.Done():
				return
			case <-time.After(ttl / 3):
			}
		}
	}()
	return true, nil
}

func (w *scriptedWatchdog) Context() context.Context { return w.held }

func (w *scriptedWatchdog) Unlock(ctx context.Context) error {
	w.cancel()
	return w.client.Del(ctx, w.keys...).Err()
}

// These are parts of a renewal's script.
const (
	renewIfOwner = "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('PEXPIRE', KEYS[1], ARGV[2]) end "
	setIfMissing = "local created = redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) "
	renewSecond  = "redis.call('PEXPIRE', KEYS[2], ARGV[2]) "
)

var lostKeyRaces = []string{races.KeyLost.Name, races.KeyTaken.Name}

func TestWatchdogsAfterALostKey(t *testing.T) {
	for name, test := range map[string]struct {
		otherwise string // what the renewal does if the key doesn't have its token
		fails     []string
	}{
		"refuses":                      {"return 0", nil},
		"always succeeds":              {"return 1", lostKeyRaces},
		"acquires the key again":       {setIfMissing + "return created and 1 or 0", []string{"key-lost"}},
		"acquires it again, and tells": {setIfMissing + "return 0", nil},
		"accepts any existing key":     {"return redis.call('EXISTS', KEYS[1])", []string{"key-taken"}},
		"takes -1 for true":            {"return 0 - redis.call('EXISTS', KEYS[1])", []string{"key-taken"}},
	} {
		for _, race := range lostKeyRaces {
			t.Run(name+"/"+race, func(t *testing.T) {
				report := playWithWatchdog(t, race, scriptedWatchdog{renewal: renewIfOwner + test.otherwise}.subject())
				overlaps := func(e trace.Event) bool { return e.At == 0 && e.Believe == "AB" }
				require.True(t, slices.ContainsFunc(report.Trace, overlaps), report)
				if !slices.Contains(test.fails, race) {
					report.Require(t, verdict.Holds, oracle.Told)
					return
				}
				report.Require(t, verdict.Broken, oracle.Told)
				require.Regexp(t, `(?s)0s \| +\| working.* 15s \| still working .*<- A not told\n.*\nA sent `, report.String())
			})
		}
	}
}

func TestLocksThatSkipALostKey(t *testing.T) {
	twoKeys := scriptedWatchdog{secondKey: true, renewal: renewSecond + renewIfOwner + "return 0"}.subject()
	for _, race := range []races.Race{races.KeyLost, races.KeyTaken} {
		for reason, report := range map[string]verdict.Report{
			"Context":     playWithWatchdog(t, race.Name, stage3),
			"no watchdog": races.NewSimulation(twoKeys, races.Traits{Notifies: true}).Play(t, race),
			"the key lock:{order}, probably because another key": playWithWatchdog(t, race.Name, twoKeys),
		} {
			require.Equal(t, verdict.NotOffered, report.Verdict, reason)
			require.Contains(t, report.Reason, reason)
		}
	}
}

func TestSecondKeyThatExpiresHidesNoBug(t *testing.T) {
	ignoresTheLoss := scriptedWatchdog{secondKey: true, renewal: renewIfOwner + "return 1"}.subject()
	playWithWatchdog(t, "key-lost", ignoresTheLoss).Require(t, verdict.Broken, oracle.Told)
}

func TestOurWatchdogsNoticeALostKey(t *testing.T) {
	for _, subject := range beyond.Columns()[4:7] { // stage 5, fenced and quorum
		for _, race := range lostKeyRaces {
			report := playWithWatchdog(t, race, subject)
			report.Require(t, verdict.Holds, oracle.Told)
			require.True(t, report.Trace.Has(trace.Told), report)
		}
	}
}

func TestBothRacesDeleteOnlyTheirOwnKey(t *testing.T) {
	testlevel.Long(t)
	server := realredis.Start(t)
	others := []string{"lock:{order}", "order"}
	for _, key := range others {
		require.NoError(t, server.Client().Set(t.Context(), key, "not the lab's", 0).Err())
	}
	connect := realredis.Redis{Connect: func() redis.UniversalClient { return server.Client() }}
	traits := watchdogTraits
	traits.RealTime = true
	for _, race := range []races.Race{races.KeyLost, races.KeyTaken} {
		report, err := realredis.Play(t, race.For(traits), beyond.Columns()[4], time.Second, connect)
		if errors.Is(err, realredis.ErrSlow) {
			t.Skip(err)
		}
		require.NoError(t, err)
		report.Require(t, verdict.Holds, oracle.Told)
		require.True(t, report.Trace.Has(trace.Told), report)
		require.ElementsMatch(t, others, server.Client().Keys(t.Context(), "*").Val())
	}
}
