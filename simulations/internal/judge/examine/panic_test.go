package examine

import (
	"context"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/locks"
)

// fragileLock is stage 3, with a function around its Unlock.
type fragileLock struct {
	locks.Locker
	around func(l *fragileLock, call func() error) error
	state  bool
}

func (l *fragileLock) Unlock(ctx context.Context) error {
	return l.around(l, func() error { return l.Locker.Unlock(ctx) })
}

func fragileSubject(around func(l *fragileLock, unlock func() error) error) locks.Subject {
	stage := simulations.Stages()[2]
	return locks.Subject{Name: "fragile", New: func(client redis.UniversalClient, name string) locks.Locker {
		return &fragileLock{Locker: stage.New(client, name), around: around}
	}}
}

var panicsIfUnlockFails = fragileSubject(func(l *fragileLock, unlock func() error) error {
	if unlock() != nil {
		panic("Unlock has failed")
	}
	return nil
})

func TestPanicInARunHasThatRun(t *testing.T) {
	race, err := races.Find("misdelete")
	require.NoError(t, err)
	bounds := explorer.Bounds{Actors: 2, Expiries: 1}
	explored := explorer.Explore(t, panicsIfUnlockFails, bounds)
	require.Positive(t, explored.Schedules)
	replayed := explorer.Replay(t, panicsIfUnlockFails, bounds, explored.Schedule)
	require.Equal(t, explored.String(), replayed.String())
	for _, run := range []verdict.Report{explored, simulations.NewRunner(panicsIfUnlockFails).Play(t, race.Scenario)} {
		require.Equal(t, cause.Panic, run.Cause)
		require.NotEmpty(t, run.Trace)
		require.Contains(t, run.String(), "TryLock() = true, Unlock()")
	}
}

// The lab ends the goroutines of a process that crashes, which runs their deferred calls. A real crash does not.
func TestDeferredCallsOfACrashedProcessDoNotCount(t *testing.T) {
	subject := fragileSubject(func(l *fragileLock, unlock func() error) error {
		defer func() {
			if l.state {
				panic("unlock of unlocked mutex")
			}
		}()
		l.state = true
		err := unlock()
		l.state = false
		return err
	})
	bounds := explorer.Bounds{Actors: 2, Expiries: noExpiry, Faults: 1, OrphanExcuse: oracle.AfterFailedTryLock}
	explorer.Explore(t, subject, bounds).Require(t, verdict.Holds, "")
}
