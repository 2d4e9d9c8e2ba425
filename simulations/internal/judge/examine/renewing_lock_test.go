package examine

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"math"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"
)

// durationFrom returns 0 if the variable is not set.
func durationFrom(variable string) time.Duration {
	d, _ := time.ParseDuration(os.Getenv(variable))
	return d
}

// RenewingPrefix marks the behaviours of renewingLock.
const RenewingPrefix = "renewing: "

// renewingLock is a lock with a watchdog, which is correct without a bug.
type renewingLock struct {
	*redis.Client
	bug, key, token string
	keptToken       string // for the next wait
	held            bool
	waits           bool // the latest acquisition was a call of "lock"
	period          time.Duration
	stop            chan struct{}
	validUntil      atomic.Int64 // in Unix milliseconds
	renewalFailed   atomic.Bool
	givingUp        sync.Mutex // delays the answer to "lost"
}

// runRenewingProgram reads a constant lease from LEASE and a timeout without retries from READ_TIMEOUT, if they are set.
// INTERVAL fixes the time between renewals. A TTL under MIN_LEASE is raised, and one under REFUSE_UNDER is refused.
// With LOADS_SCRIPT, the first renewal loads its script, as in redis-py. ADVISED_MARGIN lowers the margin from a fifth
// of the lease, which would cover a slow reply, to a tenth. LOST_TAKES delays the answer to "lost", and RETRY_DELAY
// the repetitions of a failed renewal.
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
			switch bug {
			case "has a constant key":
				l.key = "lock:nightly-job"
			case "has a hashed key":
				l.key = fmt.Sprintf("%x", sha256.Sum256([]byte(argument)))
			}
			result = "ok lock " + os.Getenv("OFFERS")
		case "try", "lock":
			l.waits = name == "lock"
			lease := cmp.Or(durationFrom("LEASE"), ttl*time.Millisecond)
			result, err = l.wait(ctx, max(lease, durationFrom("MIN_LEASE")), limit*time.Millisecond)
		case "lost":
			l.givingUp.Lock()
			result = time.Now().UnixMilli() > l.validUntil.Load()
			l.givingUp.Unlock()
			if bug == "waits for the reply" {
				result = l.renewalFailed.Load()
			}
			if bug == "renews only in lost" {
				l.run(ctx, renewScript, l.token, time.Second.Milliseconds())
			}
			time.Sleep(durationFrom("LOST_TAKES"))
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
	if l.bug == KeepsAbandonedToken || l.bug == DropsAbandonedToken {
		return l.waitImpatiently(ctx, ttl, limit)
	}
	if l.held && l.reenter(ctx, ttl) {
		return true, nil
	}
	for start, token := time.Now(), l.nextToken(); ; time.Sleep(ttl / 10) {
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
	if err != nil && l.bug == "goes ahead if PING fails" {
		return l.Ping(ctx).Err() != nil, nil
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
	case "renews only in lost":
		l.period = time.Hour
	case "renews only after a wait":
		if !l.waits {
			l.period = time.Hour
		}
	}
	if l.bug != "keeps the stop signal" {
		l.stop = make(chan struct{}, 1)
	}
	l.held, l.token = true, token
	l.recordLease(sent, ttl, l.bug == "starts its first timer at the reply")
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
			if l.sendsInstead(ctx, ttl) {
				continue
			}
			renewed, err := l.run(ctx, script, token, ttl.Milliseconds()).Bool()
			if err != nil {
				l.fallBack(ctx, token, ttl)
			}
			if l.bug == "ignores a refused renewal" {
				renewed = err == nil
			}
			if l.bug == "accepts any existing key" {
				renewed = l.Exists(ctx, l.key).Val() == 1
			}
			if !renewed {
				l.renewalFailed.Store(true)
				return
			}
			l.recordLease(sent, ttl, l.bug == "counts from the reply")
		}
	}
}

// sendsInstead reports whether the watchdog has sent something else than its renewal.
func (l *renewingLock) sendsInstead(ctx context.Context, ttl time.Duration) bool {
	key, found := map[string]string{"only has a heartbeat": "workers:me", "renews a companion key": l.key + ":info"}[l.bug]
	if found {
		_, _ = l.TxPipelined(ctx, func(tx redis.Pipeliner) error {
			tx.HSet(ctx, key, "state", "busy")
			return tx.PExpire(ctx, key, ttl).Err()
		})
	}
	return found
}

// fallBack runs after a renewal has returned an error.
func (l *renewingLock) fallBack(ctx context.Context, token string, ttl time.Duration) {
	retry := func() (answered bool) {
		return l.run(ctx, ifOwner+"return redis.call('PEXPIRE', KEYS[1], ARGV[2])", token, ttl.Milliseconds()).Err() == nil
	}
	switch l.bug {
	case "falls back to SET":
		l.Set(ctx, l.key, token, ttl)
	case "falls back to GET and PEXPIRE":
		if l.Get(ctx, l.key).Val() == token {
			l.PExpire(ctx, l.key, ttl)
		}
	case "releases after a failure":
		l.run(ctx, ReleaseScript, token)
	case "reports a failure and reads the key":
		l.validUntil.Store(0)
		l.Get(ctx, l.key)
	case "reports a failure and releases":
		l.validUntil.Store(0)
		l.run(ctx, ReleaseScript, token)
	case "reports and releases under a mutex":
		l.givingUp.Lock()
		defer l.givingUp.Unlock()
		l.validUntil.Store(0)
		l.run(ctx, ReleaseScript, token)
	case "releases and reports a failure":
		l.run(ctx, ReleaseScript, token)
		l.validUntil.Store(0)
	case "falls back to its script":
		retry()
	case "gives up after three failures", "releases after three failures":
		for range 2 {
			time.Sleep(durationFrom("RETRY_DELAY"))
			if retry() {
				return
			}
		}
		if l.bug == "releases after three failures" {
			l.run(ctx, ReleaseScript, token)
		}
	case "retries until its lease expires":
		for expiry := time.UnixMilli(l.validUntil.Load()).Add(ttl / 5); time.Now().Before(expiry); {
			if retry() {
				return
			}
		}
		l.run(ctx, ReleaseScript, token)
	}
}

// recordLease notes a lease whose reply has just arrived.
func (l *renewingLock) recordLease(sent time.Time, ttl time.Duration, fromReply bool) {
	margin := ttl / 5
	if os.Getenv("ADVISED_MARGIN") != "" {
		margin = ttl / 10
	}
	start := sent
	if fromReply {
		start = time.Now()
	}
	l.validUntil.Store(start.Add(ttl - margin).UnixMilli())
}

func (l *renewingLock) run(ctx context.Context, text string, args ...any) *redis.Cmd {
	keys := []string{l.key}
	if os.Getenv("LOADS_SCRIPT") == "" {
		return l.Eval(ctx, text, keys, args...)
	}
	script := redis.NewScript(text + " -- " + l.token) // no earlier run has loaded this one
	reply := script.EvalSha(ctx, l, keys, args...)
	if errors.Is(reply.Err(), redis.ErrNoScript) && script.Load(ctx, l).Err() == nil {
		reply = script.EvalSha(ctx, l, keys, args...)
	}
	return reply
}

func (l *renewingLock) unlock(ctx context.Context) error {
	err := l.Eval(ctx, ifOwner+"return redis.call('DEL', KEYS[1])", []string{l.key}, l.token).Err()
	if l.held && (err == nil || l.bug != "stops after the release") {
		l.stop <- struct{}{}
		l.held = false
	}
	return err
}
