package races_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/judge"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/verdict"
)

// timing describes a watchdog with a separate timer. Its numbers are percentages of the TTL.
type timing struct {
	fromReply     bool // a renewal's lease counts from its reply
	period, valid int  // between two renewals, and until the timer reports a loss
	patience      int  // it reports a loss if a reply takes longer; 0: it waits
}

// timedKeeper is a keeper whose watchdog follows a timing.
type timedKeeper struct {
	*keeper
	timing
}

func (d timing) subject() locks.Subject {
	return locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
		return timedKeeper{keeperWith("").New(client, name).(*keeper), d}
	}}
}

func (k timedKeeper) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	sent := time.Now()
	acquired, err := k.Locker.TryLock(ctx, ttl)
	if acquired {
		k.held, k.cancel = context.WithCancel(context.Background())
		go k.watch(k.held, k.cancel, sent, ttl)
	}
	return acquired, err
}

func (k timedKeeper) watch(held context.Context, cancel func(), sent time.Time, ttl time.Duration) {
	defer cancel()
	percent := func(n int) time.Duration { return ttl * time.Duration(n) / 100 }
	expiry := time.AfterFunc(percent(k.valid)-time.Since(sent), cancel)
	defer expiry.Stop()
	for {
		select {
		case <-held.Done():
			return
		case <-time.After(percent(k.period) - time.Since(sent)):
		}
		sent = time.Now()
		if k.patience > 0 {
			expiry.Reset(percent(k.patience))
		}
		if !k.client.PExpire(held, k.key, ttl).Val() {
			return
		}
		if k.fromReply {
			expiry.Reset(percent(k.valid))
		} else {
			expiry.Reset(percent(k.valid) - time.Since(sent))
		}
	}
}

func TestWatchdogThatCountsFromTheSendHolds(t *testing.T) {
	for _, period := range []int{5, 25, 33, 50, 66} {
		for _, d := range []timing{{valid: 100}, {valid: 90}, {valid: 70}, {valid: 90, patience: 5}} {
			d.period = period
			t.Run(fmt.Sprintf("%+v", d), func(t *testing.T) {
				playWithWatchdog(t, "slow-renewal", d.subject()).Require(t, verdict.Holds, judge.Told)
			})
		}
	}
}

// The watchdogs that hold here are the documented limits of the race.
func TestWatchdogThatCountsFromTheReply(t *testing.T) {
	for name, test := range map[string]struct {
		period, valid int
		want          verdict.Verdict
	}{
		"no margin":               {33, 100, verdict.Broken},
		"a margin below a fifth":  {33, 81, verdict.Broken},
		"frequent renewals":       {10, 100, verdict.Broken},
		"a renewal at half":       {50, 99, verdict.Broken},
		"a margin of a fifth":     {33, 80, verdict.Holds},
		"a renewal at two thirds": {66, 100, verdict.Holds},
	} {
		t.Run(name, func(t *testing.T) {
			subject := timing{fromReply: true, period: test.period, valid: test.valid}.subject()
			playWithWatchdog(t, "renewal-hangs", subject).Require(t, verdict.Holds, judge.Told)
			playWithWatchdog(t, "slow-renewal", subject).Require(t, test.want, judge.Told)
		})
	}
}
