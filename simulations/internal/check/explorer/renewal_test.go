package explorer

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/preflight"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/support/toy"
	"redislocklab/simulations/locks"
)

// A watchdog must have time to renew the lease while its holder works, whatever methods the lock has.
func TestExploreIncludesRenewals(t *testing.T) {
	for _, methods := range []toy.Offers{{}, {Waits: true}, {Tells: true}, {Waits: true, Tells: true}} {
		t.Run(fmt.Sprintf("%+v", methods), func(t *testing.T) {
			var renewals atomic.Int32
			var stops sync.Map
			take := func(ctx context.Context, l *toy.Locker, ttl time.Duration) (bool, error) {
				n, err := l.Attempt(ctx, ttl)
				if n == 0 {
					return false, err
				}
				run, stop := context.WithCancel(context.Background())
				stops.Store(l, stop)
				go func() {
					for nth := 1; ; nth++ {
						select {
						case <-time.After(ttl / 3):
						case <-run.Done():
							return
						}
						if l.Client.PExpire(context.Background(), l.Key, ttl).Err() == nil && nth == 1 {
							renewals.Add(1)
						}
					}
				}()
				return true, err
			}
			lock := toy.Locker{Take: take, Give: func(ctx context.Context, l *toy.Locker) error {
				if stop, running := stops.LoadAndDelete(l); running {
					stop.(context.CancelFunc)()
				}
				return l.Client.Del(context.WithoutCancel(ctx), l.Key).Err()
			}}
			if methods.Waits {
				lock.Wait = func(ctx context.Context, l *toy.Locker, ttl time.Duration) error {
					for {
						if taken, err := take(context.WithoutCancel(ctx), l, ttl); taken || err != nil {
							return err
						}
						select {
						case <-time.After(ttl / 4):
						case <-ctx.Done():
							return ctx.Err()
						}
					}
				}
			}
			if methods.Tells {
				lock.Tell = func(*toy.Locker) context.Context { return context.Background() }
			}
			bounds := Bounds{Expiries: -1, Check: []oracle.Invariant{oracle.NoOrphan}}
			require.Equal(t, verdict.Holds, Explore(t, lock.Subject(), bounds).Verdict)
			require.Greater(t, renewals.Load(), int32(2), "more often than in the preflight check")
		})
	}
}

// A renewal that was sent before Unlock can arrive after it. If all requests of Unlock were lost, that is not the fault of
// the lock.
func TestReplayRenewalAfterALostUnlock(t *testing.T) {
	report := Replay(t, simulations.Stages()[4], Bounds{}, "ABBtA2A2qA2qA")
	require.Equal(t, verdict.Stopped, report.Verdict, report.String())
	require.Contains(t, report.Trace[len(report.Trace)-1].Command.Script, "extend.lua")
}

// Each renewal adds to the lease. The violation needs a renewal, and then a crash.
func TestExploreIncludesCrashesAfterARenewal(t *testing.T) {
	testlevel.Long(t)
	for _, wait := range []string{"", "half a lease"} {
		for _, tell := range []string{"", "in time"} {
			lock := toy.Parts{Take: "SET NX GET", Token: "kept after an error", Wait: wait, Renew: "adds", Tell: tell}.Subject()
			report := Explore(t, lock, Bounds{Faults: 1, Check: []oracle.Invariant{oracle.NoOrphan}})
			report.Require(t, verdict.Broken, oracle.NoOrphan)
			want{conflict: trace.OutlivesOwner, of: "A", names: ` 16\.666s\b.* 10s`}.require(t, report)
		}
	}
}

// watchdog renews a lock every third of its TTL, and has no clock of its own: only a renewal can tell that the
// lock is lost.
type watchdog struct {
	toy.Locker
	ignoresErrors bool // of a renewal
	ctx           context.Context
	cancel        context.CancelFunc
}

func (w *watchdog) Context() context.Context { return w.ctx }

func (w *watchdog) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	taken, err := w.Locker.TryLock(ctx, ttl)
	if taken {
		w.ctx, w.cancel = context.WithCancel(context.Background())
		go w.renew(w.ctx, w.cancel, ttl)
	}
	return taken, err
}

func (w *watchdog) renew(ctx context.Context, cancel context.CancelFunc, ttl time.Duration) {
	for {
		select {
		case <-time.After(ttl / 3):
		case <-ctx.Done():
			return
		}
		n, err := eval(ctx, &w.Locker, `return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('PEXPIRE', KEYS[1], ARGV[2]) or 0`, w.Token, ttl.Milliseconds())
		lost := err == nil && n == 0
		givesUp := err != nil && !w.ignoresErrors
		if lost || givesUp {
			cancel()
			return
		}
	}
}

func (w *watchdog) Unlock(ctx context.Context) error {
	if w.cancel != nil {
		w.cancel()
	}
	return checkedUnlock(ctx, &w.Locker)
}

// A renewal fails after the client's read timeout, and not when the lease ends. So a lock that reports its loss then
// does so in time.
func TestRenewalsEndWithTheReadTimeout(t *testing.T) {
	for _, test := range []struct {
		ignoresErrors bool
		want          verdict.Verdict
		timeline      string
	}{{false, verdict.Holds, ""}, {true, verdict.Broken, "8.333s renew script -> no reply"}} {
		subject := toy.Only(locks.Subject{Name: "watchdog", New: func(client redis.UniversalClient, name string) locks.Locker {
			return &watchdog{Locker: toy.Locker{Client: client, Key: "lock:{" + name + "}"}, ignoresErrors: test.ignoresErrors}
		}}, toy.Offers{Tells: true})
		report := Explore(t, subject, Bounds{Check: []oracle.Invariant{oracle.Exclusion, oracle.Told}})
		require.Equal(t, test.want, report.Verdict, "\n%s", report)
		require.Contains(t, report.String(), test.timeline)
	}
}

// Redis has received all commands of a pipeline, so no lease ends between them.
func TestNoTimePassesInsideAPipeline(t *testing.T) {
	subject := toy.Locker{Take: func(ctx context.Context, l *toy.Locker, ttl time.Duration) (bool, error) {
		commands := l.Client.Pipeline()
		taken := commands.SetNX(ctx, l.Key, l.Token, ttl)
		commands.Get(ctx, l.Key)
		_, err := commands.Exec(ctx)
		return taken.Val(), err
	}}.Subject()
	lock := preflight.Check(t, subject)
	require.Nil(t, embedded.Run(t, subject, 2, nil, func(w *world.World) {
		x := newExecution(w, lock, Bounds{}.withDefaultCounts())
		require.True(t, x.follow("A"))
		require.Equal(t, []string{"A", "B"}, x.enabled())
		require.True(t, x.follow("A"))
		require.Contains(t, x.enabled(), tick)
	}))
}

// A waiter that acquires the lock long after its last attempt was paused meanwhile, and the timeline says so.
func TestTimelineShowsAPause(t *testing.T) {
	subject := toy.Locker{Wait: func(ctx context.Context, l *toy.Locker, ttl time.Duration) error {
		for {
			if n, err := l.Attempt(context.WithoutCancel(ctx), ttl); n > 0 || err != nil {
				return err
			}
			select {
			case <-time.After(100 * time.Millisecond):
			case <-ctx.Done():
				return ctx.Err()
			}
		}
	}}.Subject()
	report := Explore(t, subject, Bounds{Check: []oracle.Invariant{oracle.BoundedWait}})
	require.Equal(t, verdict.Broken, report.Verdict)
	require.Regexp(t, `(?m)^ +16s +: resumes .*\n +16s +script 1 -> 1`, report.String())
}
