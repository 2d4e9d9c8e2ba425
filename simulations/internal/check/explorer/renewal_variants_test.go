package explorer

import (
	"context"
	"sync"
	"time"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
)

// renewalVariants tell the holder that its lock is lost, or leave a goroutine running, as for renewals.
var renewalVariants = []lockVariant{
	{"context ends at once", lock{Tell: leaseContext(0)}, Bounds{}, verdict.Broken, want{conflict: trace.FalseLoss, of: "A", names: " 10s"}},
	{"context ends just before the lease", lock{Tell: leaseContext(9 * time.Second), Give: checkedUnlock}, Bounds{}, verdict.Holds, want{}},
	{"context ends just after the lease", lock{Tell: leaseContext(10100 * time.Millisecond)}, Bounds{}, verdict.Broken, want{conflict: trace.LossNotReported, of: "A"}},
	{"TTL rounded down to seconds", lock{Tell: leaseContext(10400 * time.Millisecond), Take: func(ctx context.Context, l *lock, ttl time.Duration) (bool, error) {
		return l.Client.SetNX(ctx, l.Key, l.Token, ttl.Truncate(time.Second)).Result()
	}}, Bounds{}, verdict.Broken, want{conflict: trace.LossNotReported, of: "A"}},
	{"context of Lock ends that of the holder", lock{
		Wait: func(ctx context.Context, l *lock, ttl time.Duration) error {
			_, err := l.Attempt(ctx, ttl)
			return err
		},
		Tell: func(l *lock) context.Context { return l.Caller },
	}, Bounds{Check: []oracle.Invariant{oracle.Told}}, verdict.Broken, want{conflict: trace.FalseLoss, of: "A", names: "context .* Lock"}},
	{"goroutine leak", lock{Take: func(ctx context.Context, l *lock, ttl time.Duration) (bool, error) {
		go func() { <-make(chan bool) }()
		n, err := l.Attempt(ctx, ttl)
		return n > 0, err
	}}, Bounds{}, verdict.Broken, want{cause: cause.Leak, names: "goroutine .* renewal_variants_test.go"}},
	{"goroutine that serves the whole process", lock{Take: startsOnce(), Give: checkedUnlock}, Bounds{}, verdict.NotJudged, want{cause: cause.ServesProcess}},
	{"watchdog continues after the unlock", lock{Take: func(ctx context.Context, l *lock, ttl time.Duration) (bool, error) {
		n, err := l.Attempt(ctx, ttl)
		if n > 0 {
			go func() {
				for range time.Tick(ttl / 3) {
					_, _ = renew(l, ttl)
				}
			}()
		}
		return n > 0, err
	}}, Bounds{}, verdict.Broken, want{cause: cause.SendsAfterRelease}},
	{"watchdog notices the unlock", lock{Take: func(ctx context.Context, l *lock, ttl time.Duration) (bool, error) {
		n, err := l.Attempt(ctx, ttl)
		if n > 0 {
			go func() {
				for renewed := 1; renewed > 0; {
					time.Sleep(ttl / 3)
					renewed, _ = renew(l, ttl)
				}
			}()
		}
		return n > 0, err
	}}, Bounds{}, verdict.Holds, want{}},
	{"unlock while the watchdog starts its next timer", renewedByTimers(), Bounds{}, verdict.Broken, want{conflict: trace.SendsAfterEnd, of: "A"}},
}

func renew(l *lock, ttl time.Duration) (int, error) {
	return eval(context.Background(), l, `return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('PEXPIRE', KEYS[1], ARGV[2]) or 0`, l.Token, ttl.Milliseconds())
}

// renewedByTimers returns a lock whose Unlock stops a timer. If its function is running, it starts the next one.
func renewedByTimers() lock {
	var timers sync.Map
	var start func(*lock, time.Duration)
	start = func(l *lock, ttl time.Duration) {
		timers.Store(l, time.AfterFunc(ttl/2, func() {
			_, _ = renew(l, ttl)
			start(l, ttl)
		}))
	}
	return lock{Take: func(ctx context.Context, l *lock, ttl time.Duration) (bool, error) {
		n, err := l.Attempt(ctx, ttl)
		if n > 0 {
			start(l, ttl)
		}
		return n > 0, err
	}, Give: func(ctx context.Context, l *lock) error {
		if timer, ok := timers.Load(l); ok {
			timer.(*time.Timer).Stop()
		}
		return checkedUnlock(ctx, l)
	}}
}

// startsOnce returns a TryLock whose first call starts a goroutine for all locks.
func startsOnce() func(context.Context, *lock, time.Duration) (bool, error) {
	started := sync.Map{} // in each bubble, which is a new process
	return func(ctx context.Context, l *lock, ttl time.Duration) (bool, error) {
		if _, running := started.LoadOrStore(l.Client, true); !running {
			go func() {
				for range time.Tick(time.Second) {
				}
			}()
		}
		n, err := l.Attempt(ctx, ttl)
		return n > 0, err
	}
}

// leaseContext ends that long after an acquisition.
func leaseContext(d time.Duration) func(*lock) context.Context {
	return func(*lock) context.Context {
		ctx, cancel := context.WithTimeout(context.Background(), d)
		context.AfterFunc(ctx, cancel)
		return ctx
	}
}
