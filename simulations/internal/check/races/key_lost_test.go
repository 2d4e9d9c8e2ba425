package races_test

import (
	"context"
	"errors"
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
	createsKey bool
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
		if !k.client.PExpire(held, k.key, ttl).Val() && k.createsKey {
			k.client.SetNX(held, k.key, "again", ttl)
		}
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
			require.Equal(t, "AB", last.Believe)
			require.Equal(t, trace.KeyLost, report.Trace[last.Against-1].Kind)
		}
	}
}

func TestLocksThatSkipKeyLost(t *testing.T) {
	recreates := lateKeeper{tellsAfter: time.Hour, createsKey: true}.subject()
	for reason, report := range map[string]verdict.Report{
		"Context":          playWithWatchdog(t, "key-lost", stage3),
		"no watchdog":      races.NewSimulation(recreates, races.Traits{Notifies: true}).Play(t, races.KeyLost),
		"creates it again": playWithWatchdog(t, "key-lost", recreates),
	} {
		require.Equal(t, verdict.NotOffered, report.Verdict, reason)
		require.Contains(t, report.Reason, reason)
	}
}

func TestOurWatchdogsNoticeALostKey(t *testing.T) {
	for _, subject := range beyond.Columns()[4:7] { // stage 5, fenced and quorum
		report := playWithWatchdog(t, "key-lost", subject)
		report.Require(t, verdict.Holds, oracle.Told)
		require.True(t, report.Trace.Has(trace.Told), report)
	}
}

func TestKeyLostDeletesOnlyItsOwnKey(t *testing.T) {
	testlevel.Long(t)
	server := realredis.Start(t)
	others := []string{"lock:{order}", "order"}
	for _, key := range others {
		require.NoError(t, server.Client().Set(t.Context(), key, "not the lab's", 0).Err())
	}
	connect := realredis.Redis{Connect: func() redis.UniversalClient { return server.Client() }}
	traits := watchdogTraits
	traits.RealTime = true
	report, err := realredis.Play(t, races.KeyLost.For(traits), beyond.Columns()[4], time.Second, connect)
	if errors.Is(err, realredis.ErrSlow) {
		t.Skip(err)
	}
	require.NoError(t, err)
	report.Require(t, verdict.Holds, oracle.Told)
	require.True(t, report.Trace.Has(trace.Told), report)
	require.ElementsMatch(t, others, server.Client().Keys(t.Context(), "*").Val())
}
