package sequences_test

import (
	"context"
	"crypto/rand"
	"errors"
	"slices"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/simulator/bubble/sync"
	"redislocklab/simulations/locks"
)

// trait changes the test lock, which without any is correct, and has a lease and no watchdog.
type trait int

const (
	// These keep it correct.
	watchdog       trait = iota
	contextBound         // the watchdog ends with the context of the call
	endsWithCall         // Lock releases when its context ends
	tells                // it has a Context
	fences               // it has a FencingToken
	reentrant            // it counts its successes
	singleUse            // every attempt after the first is an error
	likeMutex            // an attempt blocks while its process holds the name
	pausesAfterErr       // it refuses for two leases after an error
	insists              // Unlock tries until Redis answers, without a pause
	undoesAttempts       // it releases after an error
	hiddenKey            // the judge does not know its key
	pollsQuickly         // so that the run slows its commands down
	keepsRecords         // it sends more commands after it has set the key
	ticks                // it keeps a goroutine with a ticker
	stopsAtError         // its watchdog ends after a failed renewal
	fenceFromClock       // a fencing counter that has expired begins at the time

	// These are bugs.
	trustsHeldFlag
	staleStopSignal
	stopOfPackage
	periodOfFirstTTL
	stopsAfterRelease
	keepsOldLease
	leaseFromStartOfWait
	tokenOfProcess
	refusalForgetsToken
	innerUnlockStops
	staysBusyAfterLoss
	contextOfFirstUse
	contextFromStartOfWait
	cachesFence
	leaksSlots
	secondUnlockPanics
	secondUnlockHangs
	ignoresTimeLimit
	tokenOfObject
	renewalCreatesKey
	errorCountsAsRenewal
	fenceExpires
	fenceOfTheDay
	repeatsTimer          // it has a timer that sets itself again, and no goroutine
	fenceFromStoppedClock // correct in a program, whose clock is not the simulated one
)

// variables are those of the lock's package in one process.
type variables struct {
	token  string
	stop   context.CancelFunc
	leaked int
	names  sync.Map // name -> *sync.Mutex
}

func subjectWith(traits ...trait) locks.Subject {
	process := func(int) locks.Subject {
		shared := &variables{token: rand.Text()}
		return locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
			l := &testLock{traits: traits, shared: shared, client: client, key: "lock:{" + name + "}", stop: func() {}}
			if l.has(ticks) {
				go l.tick()
			}
			if l.has(repeatsTimer) {
				setTimer()
			}
			switch {
			case l.has(hiddenKey):
				l.key = "hidden:" + name
			case l.has(tells):
				return tellingLock{l}
			case l.has(fences):
				return fencingLock{l}
			}
			return l
		}}
	}
	subject := process(0)
	subject.As = process
	return subject
}

type testLock struct {
	traits []trait
	shared *variables
	client redis.UniversalClient

	key, token   string
	holds, calls int
	busy, stale  bool
	pausedUntil  time.Time
	period       time.Duration
	fence        int64
	alive        context.Context
	stop         context.CancelFunc
}

type tellingLock struct{ *testLock }

func (l tellingLock) Context() context.Context { return l.alive }

type fencingLock struct{ *testLock }

func (l fencingLock) FencingToken() int64 { return l.fence }

const ifOurs = `if redis.call("GET", KEYS[1]) == ARGV[1] then return `

var (
	release = redis.NewScript(ifOurs + `redis.call("DEL", KEYS[1]) end return 0`)
	renew   = redis.NewScript(ifOurs + `redis.call("PEXPIRE", KEYS[1], ARGV[2]) end return 0`)
	revive  = redis.NewScript(`redis.call("SET", KEYS[1], ARGV[1], "NX") ` + ifOurs + `redis.call("PEXPIRE", KEYS[1], ARGV[2]) end return 0`)

	errRefused = errors.New("refused")
)

func (l *testLock) has(t trait) bool { return slices.Contains(l.traits, t) }

func (l *testLock) mutex() *sync.Mutex {
	mutex, _ := l.shared.names.LoadOrStore(l.key, new(sync.Mutex))
	return mutex.(*sync.Mutex)
}

func (l *testLock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return l.attempt(ctx, ttl, ttl)
}

func (l *testLock) Lock(ctx context.Context, ttl time.Duration) error {
	if l.has(ignoresTimeLimit) {
		ctx = context.Background()
	}
	pause := ttl / 16
	if l.has(pollsQuickly) {
		pause = ttl / 1000
	}
	for start, lease := time.Now(), ttl; ctx.Err() == nil; time.Sleep(pause) {
		if l.has(leaseFromStartOfWait) {
			lease = ttl - time.Since(start)
		}
		ok, err := l.attempt(ctx, ttl, lease)
		if ok && l.has(contextFromStartOfWait) {
			time.AfterFunc(ttl-time.Since(start), l.stop)
		}
		if ok && l.has(endsWithCall) {
			token := l.token
			context.AfterFunc(ctx, func() { release.Run(context.Background(), l.client, []string{l.key}, token) })
		}
		if ok || err != nil {
			return err
		}
	}
	return ctx.Err()
}

func (l *testLock) attempt(ctx context.Context, ttl, lease time.Duration) (bool, error) {
	l.calls++
	switch {
	case l.busy, l.has(singleUse) && l.calls > 1, time.Now().Before(l.pausedUntil):
		return false, errRefused
	case l.has(trustsHeldFlag) && l.holds > 0:
		return true, nil
	case l.has(reentrant) && l.holds > 0 && l.client.Get(ctx, l.key).Val() == l.token:
		l.holds++
		return true, nil
	case l.has(likeMutex):
		l.mutex().Lock()
	}
	ok, err := l.set(ctx, lease)
	if err != nil && l.has(pausesAfterErr) {
		l.pausedUntil = time.Now().Add(2 * ttl)
	}
	if err != nil && l.has(undoesAttempts) {
		release.Run(ctx, l.client, []string{l.key}, l.token)
	}
	if err != nil && l.has(leaksSlots) {
		l.shared.leaked++
	}
	if ok {
		l.begin(ctx, ttl)
	} else if l.has(likeMutex) {
		l.mutex().Unlock()
	}
	return ok, err
}

func (l *testLock) set(ctx context.Context, lease time.Duration) (bool, error) {
	token := rand.Text()
	switch {
	case l.has(tokenOfProcess):
		token = l.shared.token
	case l.has(tokenOfObject) && l.token != "":
		token = l.token
	case l.has(refusalForgetsToken):
		l.token = token
	case l.has(keepsOldLease) && l.holds == 0 && l.token != "" && l.client.Get(ctx, l.key).Val() == l.token:
		return true, nil
	}
	ok, err := l.client.SetNX(ctx, l.key, token, lease).Result()
	if ok || l.has(keepsOldLease) && l.holds == 0 {
		l.token = token
	}
	if ok && l.has(fences) && (l.fence == 0 || !l.has(cachesFence)) {
		l.fence, err = l.nextFence(ctx)
	}
	for i := 0; ok && l.has(keepsRecords) && i < 4; i++ {
		l.client.Incr(ctx, l.key+":uses")
	}
	return ok && err == nil, err
}

func (l *testLock) nextFence(ctx context.Context) (int64, error) {
	counter := l.key + ":fence"
	switch {
	case l.has(fenceOfTheDay):
		counter += time.Now().Format(time.DateOnly)
	case l.has(fenceFromClock):
		l.client.SetNX(ctx, counter, time.Now().UnixMilli(), time.Hour)
	case l.has(fenceFromStoppedClock):
		l.client.SetNX(ctx, counter, 1_800_000_000, time.Hour)
	case l.has(fenceExpires):
		l.client.SetNX(ctx, counter, 0, 300*24*time.Hour)
	}
	return l.client.Incr(ctx, counter).Result()
}

func setTimer() { time.AfterFunc(5*time.Second, setTimer) }

func (l *testLock) tick() {
	for range time.Tick(time.Second) {
	}
}

// begin starts what belongs to an acquisition.
func (l *testLock) begin(ctx context.Context, ttl time.Duration) {
	l.stop()
	l.holds, l.busy = 1, l.has(staysBusyAfterLoss)
	if !l.has(contextBound) {
		ctx = context.Background()
	}
	if l.period == 0 || !l.has(periodOfFirstTTL) {
		l.period = ttl / 3
	}
	switch {
	case l.has(contextOfFirstUse) && l.alive != nil:
	case l.has(watchdog):
		l.alive, l.stop = context.WithCancel(ctx)
		l.shared.stop = l.stop
		if !l.stale && l.shared.leaked < 3 {
			go l.keep(l.alive, l.stop, l.token, ttl, l.period)
		}
	default:
		l.alive, l.stop = context.WithTimeout(ctx, ttl)
	}
}

func (l *testLock) keep(alive context.Context, stop context.CancelFunc, token string, ttl, period time.Duration) {
	script := renew
	if l.has(renewalCreatesKey) {
		script = revive
	}
	if !l.has(tells) {
		stop = func() {} // it goes on after a loss
	}
	expiry := time.AfterFunc(ttl, stop)
	defer expiry.Stop()
	for {
		select {
		case <-alive.Done():
			return
		case <-time.After(period):
			renewed, err := script.Run(alive, l.client, []string{l.key}, token, ttl.Milliseconds()).Bool()
			_, isReply := errors.AsType[redis.Error](err)
			if err != nil && l.has(stopsAtError) {
				return
			}
			mistaken := isReply && l.has(errorCountsAsRenewal)
			if renewed || mistaken {
				expiry.Reset(ttl)
			}
		}
	}
}

func (l *testLock) Unlock(ctx context.Context) error {
	switch {
	case l.holds == 0 && l.token != "" && l.has(secondUnlockPanics):
		panic("unlocked twice")
	case l.holds == 0 && l.token != "" && l.has(secondUnlockHangs):
		select {}
	case l.holds == 0:
		return errRefused
	case l.has(stopOfPackage):
		l.shared.stop()
	case l.has(innerUnlockStops), l.holds == 1 && !l.has(stopsAfterRelease):
		l.stop()
	}
	l.holds--
	if l.holds > 0 {
		return nil
	}
	if l.has(likeMutex) {
		defer l.mutex().Unlock()
	}
	deleted, err := release.Run(ctx, l.client, []string{l.key}, l.token).Bool()
	for err != nil && l.has(insists) {
		deleted, err = release.Run(ctx, l.client, []string{l.key}, l.token).Bool()
	}
	if err == nil {
		l.stop()
		l.busy, l.stale = l.busy && !deleted, l.has(staleStopSignal) && !deleted
	}
	return err
}
