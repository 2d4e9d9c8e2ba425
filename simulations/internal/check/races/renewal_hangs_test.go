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
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/locks"
)

// keeper has a watchdog that gives up after one failed renewal. Its design says how else it notices a loss.
type keeper struct {
	locks.Locker
	client      redis.UniversalClient
	key, design string
	held        context.Context
	cancel      context.CancelFunc
}

func keeperWith(design string) locks.Subject {
	return locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
		return &keeper{Locker: stage3.New(client, name), client: client, key: stage3.KeyOf(name), design: design, cancel: func() {}}
	}}
}

func (k *keeper) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	if k.design == "a minimum TTL" && ttl < 10*time.Second {
		return false, errors.New("the TTL is too short")
	}
	acquired, err := k.Locker.TryLock(ctx, ttl)
	if acquired {
		k.held, k.cancel = context.WithCancel(context.Background())
		go k.renew(k.held, k.cancel, ttl)
	}
	return acquired, err
}

func (k *keeper) renew(held context.Context, cancel func(), ttl time.Duration) {
	defer cancel()
	valid := ttl * 9 / 10
	expiry := time.NewTimer(valid)
	if k.design == "a separate timer" {
		expiry = time.AfterFunc(valid, cancel)
	}
	defer expiry.Stop()
	for {
		select {
		case <-held.Done():
			return
		case <-expiry.C:
			return
		case <-time.After(ttl / 3):
		}
		timeout := time.Hour
		if k.design == "a deadline for the renewal" {
			timeout = ttl / 3
		}
		ctx, stop := context.WithTimeout(held, timeout)
		renewed := k.client.PExpire(ctx, k.key, ttl).Val()
		stop()
		if !renewed {
			return
		}
		expiry.Reset(valid)
	}
}

func (k *keeper) Context() context.Context { return k.held }

func (k *keeper) Unlock(ctx context.Context) error {
	k.cancel()
	return k.Locker.Unlock(ctx)
}

var watchdogTraits = races.Traits{Renews: []string{"TryLock"}, Notifies: true}

func playWithWatchdog(t *testing.T, name string, subject locks.Subject) verdict.Report {
	race, err := races.Find(name)
	require.NoError(t, err)
	return races.NewSimulation(subject, watchdogTraits).Play(t, race)
}

// All of these pass partition, where the renewal fails before the lease expires. They all count from the reply.
func TestHolderMustBeToldWhileARenewalHangs(t *testing.T) {
	for design, want := range map[string]struct{ hangs, slow verdict.Verdict }{
		"a timer in the same select": {verdict.Broken, verdict.Broken},
		"a deadline for the renewal": {verdict.Broken, verdict.Broken},
		"a separate timer":           {verdict.Holds, verdict.Broken},
		"a minimum TTL":              {verdict.NotOffered, verdict.NotOffered},
	} {
		t.Run(design, func(t *testing.T) {
			playWithWatchdog(t, "partition", keeperWith(design)).Require(t, verdict.Holds, oracle.Told)
			playWithWatchdog(t, "renewal-hangs", keeperWith(design)).Require(t, want.hangs, oracle.Told)
			playWithWatchdog(t, "slow-renewal", keeperWith(design)).Require(t, want.slow, oracle.Told)
			playWithWatchdog(t, "slow-acquisition", keeperWith(design)).Require(t, want.slow, oracle.Told)
		})
	}
}

func TestOurWatchdogsTellTheHolderInTime(t *testing.T) {
	for _, subject := range beyond.Columns()[4:7] { // stage 5, fenced and quorum
		for _, race := range []string{"renewal-hangs", "slow-renewal", "slow-acquisition"} {
			want := verdict.Holds
			if subject.Nodes > 1 && race == "slow-acquisition" { // quorum doesn't wait that long for a node
				want = verdict.NotOffered
			}
			playWithWatchdog(t, race, subject).Require(t, want, oracle.Told)
		}
	}
}
