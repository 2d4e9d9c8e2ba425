package explorer

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/toy"
	"redislocklab/simulations/trace"
	"redislocklab/simulations/verdict"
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
			bounds := Bounds{Expiries: -1, Check: []judge.Invariant{judge.NoOrphan}}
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
	testlevel.Normal(t)
	for _, wait := range []string{"", "half a lease"} {
		for _, tell := range []string{"", "in time"} {
			lock := toy.Parts{Take: "SET NX GET", Token: "kept after an error", Wait: wait, Renew: "adds", Tell: tell}.Subject()
			report := Explore(t, lock, Bounds{Faults: 1, Check: []judge.Invariant{judge.NoOrphan}})
			report.Require(t, verdict.Broken, judge.NoOrphan)
			want{conflict: trace.OutlivesOwner, of: "A", names: " 16.666s,.* 10s"}.require(t, report)
		}
	}
}
