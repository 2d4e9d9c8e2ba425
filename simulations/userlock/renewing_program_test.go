package userlock

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"math"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/races"
	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/realredis"
	"redislocklab/simulations/verdict"
)

// The runs overlap, because they mostly sleep.
func TestSequencesInRealTime(t *testing.T) {
	testlevel.Long(t)
	server := realredis.Start(t)
	connect := realredis.Redis{Connect: func() redis.UniversalClient { return server.Client() }}
	play := func(t *testing.T, bug, name string, renews ...string) (Finding, Conclusion) {
		// In other races, the report of a loss would make up for the bug.
		notifies := name == "work-after-wait" || name == "renewal-hangs" || name == "slow-renewal"
		lock := programWith(t, renewingPrefix+bug)
		if notifies {
			lock.Program = "OFFERS=lost " + lock.Program
		}
		s := &session{request: request{Lock: lock}, t: t}
		s.useKind()
		defer s.kind.(*program).processes.Close()
		s.traits = races.Traits{Renews: renews, Notifies: notifies, Program: true}
		race, err := races.Find(name)
		require.NoError(t, err)
		step := s.serverStep(connect, race, InRealTime)
		found := step.run(step.Finding)
		if found.Reason == realredis.ErrSlow.Error() {
			t.Skip(found.Reason)
		}
		promises := []judge.Invariant{judge.OwnerOnly, judge.NoOrphan, judge.Told}
		return found, Conclusion{Judged: Judged{Promises: promises, OnlyCrashes: true}, ServerRaces: []Finding{found}}
	}
	var all sync.WaitGroup
	defer all.Wait()
	for _, race := range []string{"try-after-loss", "use-after-loss"} {
		all.Go(func() {
			t.Run(race+" if only Lock renews", func(t *testing.T) {
				found, _ := play(t, "", race, "Lock")
				require.Equal(t, verdict.Holds, found.Verdict, "%s%s", found.Reason, found.Run)
			})
		})
	}
	for behaviour, want := range map[string]verdict.Verdict{"retries": verdict.Holds, "retries forever": verdict.NotOffered} {
		all.Go(func() {
			t.Run(behaviour, func(t *testing.T) {
				found, _ := play(t, behaviour, "failed-try", "TryLock", "Lock")
				require.Equal(t, want, found.Verdict, "%s%s", found.Reason, found.Run)
			})
		})
	}
	for _, test := range []struct {
		bug, race string
		want      Consequence
	}{
		{"accepts errors", "failed-try", TwoHolders},
		{"accepts errors in a wait", "failed-try", TwoHolders},
		{"accepts errors after retries", "failed-try", TwoHolders},
		{"stops after the release", "failed-unlock", Blocked},
		{"trusts its flag", "try-after-loss", Unprotected},
		{"keeps the stop signal", "use-after-loss", TwoHolders},
		{"keeps the first period", "two-ttls", TwoHolders},
		{"counts from the start of the wait", "work-after-wait", Failure},
		{"waits for the reply", "renewal-hangs", Unprotected},
		{"counts from the reply", "slow-renewal", Unprotected},
		{"takes by force", "work-after-wait", Unprotected},
	} {
		all.Go(func() {
			t.Run(test.bug, func(t *testing.T) {
				found, _ := play(t, "", test.race, "TryLock", "Lock")
				require.Equal(t, verdict.Holds, found.Verdict, "%s", found.Run)
				found, c := play(t, test.bug, test.race, "TryLock", "Lock")
				require.True(t, c.isViolation(found), "%s", found.Run)
				require.Equal(t, test.want, found.Consequence(), "%s", found.Run)
				switch test.race {
				case "failed-try":
					require.Empty(t, c.Solution(found), "no lesson is about this bug")
					require.Contains(t, found.Remark(), "It must return the error")
				case "renewal-hangs", "slow-renewal":
					require.Contains(t, strings.Join(c.timerAdvice(), " "), countFromTheSend)
				}
			})
		})
	}
}

// The simulated read timeout scales to half of a constant lease, which would end the renewal in time and hide the bug. The
// delay of slow-renewal must also follow the lease that the program really gets.
func TestRenewalOfAProgramHangsForAConstantLease(t *testing.T) {
	testlevel.Long(t)
	t.Setenv("REDIS_URL", "redis://"+realredis.Start(t).Addr())
	hangs, slow := races.RenewalHangs.Name, races.SlowRenewal.Name
	for name, test := range map[string]struct {
		race, settings, bug string
		want                verdict.Verdict
	}{
		"a timer":               {hangs, "LEASE=2s", "", verdict.Holds},
		"a short timeout":       {hangs, "LEASE=2s READ_TIMEOUT=200ms", "waits for the reply", verdict.Holds},
		"a long timeout":        {hangs, "LEASE=2s READ_TIMEOUT=3s", "waits for the reply", verdict.Broken},
		"the client's defaults": {hangs, "LEASE=3s", "waits for the reply", verdict.Broken},

		"a timer from the send":      {slow, "LEASE=2s", "", verdict.Holds},
		"a timer from the reply":     {slow, "LEASE=2s", "counts from the reply", verdict.Broken},
		"a timeout before the reply": {slow, "LEASE=2s READ_TIMEOUT=200ms", "", verdict.Holds},
	} {
		t.Run(name, func(t *testing.T) {
			lock := renewingProgram(t, "OFFERS=lost "+test.settings, test.bug)
			lock.Race = test.race
			c := concludeLock(t, lock)
			require.Contains(t, c.Lease, "whatever the TTL")
			found, played := c.race(lock.Race)
			require.True(t, played, c.Last().Reason)
			found.Run.Require(t, test.want, judge.Told)
		})
	}
}

// durationFrom returns 0 if the variable is not set.
func durationFrom(variable string) time.Duration {
	d, _ := time.ParseDuration(os.Getenv(variable))
	return d
}

// renewingPrefix marks the behaviours of renewingLock.
const renewingPrefix = "renewing: "

// renewingLock is a lock with a watchdog, which is correct without a bug.
type renewingLock struct {
	*redis.Client
	bug, key, token string
	held            bool
	waits           bool // the latest acquisition was a call of "lock"
	period          time.Duration
	stop            chan struct{}
	validUntil      atomic.Int64 // in Unix milliseconds
	renewalFailed   atomic.Bool
}

// runRenewingProgram reads a constant lease from LEASE and a timeout without retries from READ_TIMEOUT, if they are set.
// INTERVAL fixes the time between renewals. A TTL under MIN_LEASE is raised, and one under REFUSE_UNDER is refused.
func runRenewingProgram(bug string) {
	options, err := redis.ParseURL(os.Getenv("REDIS_URL"))
	if err != nil {
		panic(err)
	}
	if timeout, err := time.ParseDuration(os.Getenv("READ_TIMEOUT")); err == nil {
		options.ReadTimeout, options.MaxRetries = timeout, -1
	}
	ctx, client := context.Background(), redis.NewClient(options)
	var l *renewingLock
	for {
		call, err := client.BLPop(ctx, 0, "lab:calls").Result()
		if err != nil {
			return
		}
		name, argument, _ := strings.Cut(call[1], " ")
		var ttl, limit time.Duration
		_, _ = fmt.Sscan(argument, &ttl, &limit)
		var result any = "ok"
		switch name {
		case "new":
			l = &renewingLock{Client: client, bug: bug, key: "lock:{" + argument + "}", stop: make(chan struct{}, 1)}
			result = "ok lock " + os.Getenv("OFFERS")
		case "try", "lock":
			l.waits = name == "lock"
			lease := cmp.Or(durationFrom("LEASE"), ttl*time.Millisecond)
			result, err = l.wait(ctx, max(lease, durationFrom("MIN_LEASE")), limit*time.Millisecond)
		case "lost":
			result = time.Now().UnixMilli() > l.validUntil.Load()
			if bug == "waits for the reply" {
				result = l.renewalFailed.Load()
			}
		case "unlock":
			err = l.unlock(ctx)
		}
		if err != nil {
			result = "error " + err.Error()
		}
		client.RPush(ctx, "lab:results", fmt.Sprint(result))
	}
}

func (l *renewingLock) wait(ctx context.Context, ttl, limit time.Duration) (bool, error) {
	if ttl < durationFrom("REFUSE_UNDER") {
		return false, fmt.Errorf("a TTL of %s is too short", ttl)
	}
	if l.held && l.bug == "trusts its flag" {
		return true, nil
	}
	for start, token := time.Now(), rand.Text(); ; time.Sleep(ttl / 10) {
		sent := time.Now()
		if l.bug == "takes by force" && time.Since(start) > ttl/2 {
			l.Del(ctx, l.key)
		}
		acquired, err := l.set(ctx, token, ttl)
		if err != nil && limit > 0 && l.bug == "accepts errors in a wait" {
			return true, nil
		}
		if l.bug == "counts from the start of the wait" {
			sent = start
		}
		if acquired {
			l.begin(ctx, token, sent, ttl)
		}
		if acquired || err != nil || time.Since(start) > limit {
			return acquired, err
		}
	}
}

func (l *renewingLock) set(ctx context.Context, token string, ttl time.Duration) (bool, error) {
	retries := map[string]int{"accepts errors after retries": 4, "retries": 2, "retries forever": math.MaxInt}[l.bug]
	acquired, err := l.SetNX(ctx, l.key, token, ttl).Result()
	for ; err != nil && retries > 0; retries-- {
		time.Sleep(time.Second)
		acquired, err = l.SetNX(ctx, l.key, token, ttl).Result()
	}
	if err != nil && (l.bug == "accepts errors" || l.bug == "accepts errors after retries") {
		return true, nil
	}
	return acquired, err
}

// begin starts the watchdog of a lease that was requested at the time sent.
func (l *renewingLock) begin(ctx context.Context, token string, sent time.Time, ttl time.Duration) {
	if l.period == 0 || l.bug != "keeps the first period" {
		l.period = cmp.Or(durationFrom("INTERVAL"), ttl/4)
	}
	switch l.bug {
	case "rounds its period down":
		l.period = (ttl / 3).Truncate(time.Second)
	case "renews too late":
		l.period = ttl * 12 / 10
	case "renews only after a wait":
		if !l.waits {
			l.period = time.Hour
		}
	}
	if l.bug != "keeps the stop signal" {
		l.stop = make(chan struct{}, 1)
	}
	l.held, l.token = true, token
	l.validUntil.Store(sent.Add(ttl * 8 / 10).UnixMilli())
	go l.renew(ctx, token, ttl, l.period, l.stop)
}

func (l *renewingLock) renew(ctx context.Context, token string, ttl, period time.Duration, stop chan struct{}) {
	script := "return redis.call('PEXPIRE', KEYS[1], ARGV[2])"
	if l.bug != "renews for any owner" {
		script = ifOwner + script
	}
	for {
		select {
		case <-stop:
			return
		case sent := <-time.After(period):
			if renewed, _ := l.Eval(ctx, script, []string{l.key}, token, ttl.Milliseconds()).Bool(); !renewed {
				l.renewalFailed.Store(true)
				return
			}
			validUntil := sent.Add(ttl * 8 / 10)
			if l.bug == "counts from the reply" {
				validUntil = time.Now().Add(ttl)
			}
			l.validUntil.Store(validUntil.UnixMilli())
		}
	}
}

func (l *renewingLock) unlock(ctx context.Context) error {
	err := l.Eval(ctx, ifOwner+"return redis.call('DEL', KEYS[1])", []string{l.key}, l.token).Err()
	if l.held && (err == nil || l.bug != "stops after the release") {
		l.stop <- struct{}{}
		l.held = false
	}
	return err
}
