package explorer

import (
	"context"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/support/toy"
)

// coin returns either value, because Go selects any case that is ready.
func coin() bool {
	heads, tails := make(chan bool, 1), make(chan bool, 1)
	heads <- true
	tails <- false
	select {
	case value := <-heads:
		return value
	case value := <-tails:
		return value
	}
}

// One schedule has two outcomes, and only one of them violates the promise. Explore and Replay must find
// it every time.
func TestExploreFindsNondeterministicViolations(t *testing.T) {
	unlockMayDoNothing := toy.Locker{
		Wait: func(ctx context.Context, l *toy.Locker, ttl time.Duration) error {
			_, err := l.Attempt(ctx, ttl)
			return err
		},
		Give: func(ctx context.Context, l *toy.Locker) error {
			if ctx.Err() != nil && coin() {
				return nil
			}
			return l.Client.Del(context.WithoutCancel(ctx), l.Key).Err()
		},
	}
	var timers sync.Map
	renewalMayPersist := toy.Locker{Take: func(ctx context.Context, l *toy.Locker, ttl time.Duration) (bool, error) {
		n, err := l.Attempt(ctx, ttl)
		if n > 0 {
			timers.Store(l, time.AfterFunc(ttl/3, func() {
				if coin() {
					l.Client.Persist(context.Background(), l.Key)
				} else {
					l.Client.PExpire(context.Background(), l.Key, ttl)
				}
			}))
		}
		return n > 0, err
	}, Give: func(ctx context.Context, l *toy.Locker) error {
		if timer, running := timers.LoadAndDelete(l); running {
			timer.(*time.Timer).Stop()
		}
		return l.Client.Del(context.WithoutCancel(ctx), l.Key).Err()
	}}
	for name, lock := range map[string]toy.Locker{"Unlock": unlockMayDoNothing, "renewal": renewalMayPersist} {
		t.Run(name, func(t *testing.T) {
			for range testlevel.Choose(1, 5) {
				bounds := Bounds{Actors: 1, Faults: 1, Check: []oracle.Invariant{oracle.NoOrphan}}
				report := Explore(t, lock.Subject(), bounds)
				report.Require(t, verdict.Broken, oracle.NoOrphan)
				require.True(t, strings.HasSuffix(report.Schedule, retrySuffix), report.Schedule)
				again := Replay(t, lock.Subject(), bounds, report.Schedule)
				again.Require(t, verdict.Broken, oracle.NoOrphan)
				require.Contains(t, again.String(), "on attempt")
			}
		})
	}
}

func TestStagesAreDeterministic(t *testing.T) {
	testlevel.Long(t)
	for _, stage := range simulations.Stages()[2:] {
		for _, bounds := range []Bounds{{}, {}, {}, {Actors: 1, Expiries: 2, Faults: 1}} {
			e := newExplorer(t, stage, bounds, reduced)
			require.Equal(t, verdict.Holds, e.explore(t, nil).Verdict)
			require.False(t, e.nondeterministic, stage.Name)
		}
	}
}
