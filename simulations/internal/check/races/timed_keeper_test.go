package races_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/locks"
)

// timing describes a watchdog with a separate timer. Its numbers are percentages of the TTL.
type timing struct {
	period, margin int
	pace           pace
	patience       int  // it reports a loss if a reply takes longer; 0: a whole lease
	loadsScript    bool // its first renewal takes three round trips, as in redis-py
	readsFirst     bool // every renewal takes two round trips

	firstFromReply bool // the first lease counts from the acquisition's reply
	laterFromReply bool // a renewed lease counts from the renewal's reply
}

// pace says when the next renewal is due.
type pace string

const (
	onTicker   pace = "ticker"
	afterReply pace = "after the reply"
	afterSend  pace = "after the send"
)

// timings returns all combinations of the usual periods and margins, of those next to a race's limit, and of the paces.
func timings() (all []timing) {
	periods := testlevel.Choose([]int{33, 50, 57}, []int{5, 10, 15, 20, 25, 30, 33, 34, 40, 45, 50, 51, 56, 57, 61, 62, 66, 67, 75, 79})
	for _, period := range periods {
		for _, margin := range testlevel.Choose([]int{0, 10}, []int{0, 5, 10, 16, 17, 20}) {
			for _, pace := range []pace{onTicker, afterReply, afterSend} {
				all = append(all, timing{period: period, margin: margin, pace: pace})
			}
		}
	}
	return all
}

// verdicts has the expected verdict of each race, by name.
type verdicts map[string]verdict.Verdict

// require plays each race in a subtest that is named after the timing.
func (d timing) require(t *testing.T, want verdicts) {
	subject := locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
		return timedKeeper{keeperWith("").New(client, name).(*keeper), d}
	}}
	simulation := races.NewSimulation(subject, watchdogTraits)
	for name := range want {
		t.Run(fmt.Sprintf("%s/%+v", name, d), func(t *testing.T) {
			race, err := races.Find(name)
			require.NoError(t, err)
			simulation.Play(t, race).Require(t, want[name], oracle.Told)
		})
	}
}

func brokenIf(caught bool) verdict.Verdict {
	if caught {
		return verdict.Broken
	}
	return verdict.Holds
}

// timedKeeper is a keeper whose watchdog follows a timing.
type timedKeeper struct {
	*keeper
	timing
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
	left := func(fromReply bool) time.Duration {
		if fromReply {
			return percent(100 - k.margin)
		}
		return percent(100-k.margin) - time.Since(sent)
	}
	expiry, ticker := time.AfterFunc(left(k.firstFromReply), cancel), time.NewTicker(percent(k.period))
	defer expiry.Stop()
	defer ticker.Stop()
	for {
		due := ticker.C
		switch k.pace {
		case afterReply:
			due = time.After(percent(k.period))
		case afterSend:
			due = time.After(percent(k.period) - time.Since(sent))
		}
		select {
		case <-held.Done():
			return
		case <-due:
		}
		sent = time.Now()
		impatience := time.AfterFunc(percent(cmp.Or(k.patience, 100)), cancel)
		extended := k.extend(held, ttl)
		impatience.Stop()
		if !extended {
			return
		}
		expiry.Reset(left(k.laterFromReply))
	}
}

func (k timedKeeper) extend(ctx context.Context, ttl time.Duration) bool {
	if k.readsFirst && k.client.Get(ctx, k.key).Err() != nil {
		return false
	}
	if !k.loadsScript {
		return k.client.PExpire(ctx, k.key, ttl).Val()
	}
	script := redis.NewScript("return redis.call('PEXPIRE', KEYS[1], ARGV[1])")
	run := func() *redis.Cmd { return script.EvalSha(ctx, k.client, []string{k.key}, ttl.Milliseconds()) }
	reply := run()
	if errors.Is(reply.Err(), redis.ErrNoScript) && script.Load(ctx, k.client).Err() == nil {
		reply = run()
	}
	return reply.Val() == int64(1)
}
