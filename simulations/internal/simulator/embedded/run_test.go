package embedded_test

import (
	"context"
	"runtime"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/bubble"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/locks"
)

// delegatingLock sends each command from a new goroutine and waits for the result, as redsync does.
type delegatingLock struct {
	client  redis.UniversalClient
	leaks   bool          // TryLock starts a goroutine that never ends
	replies *atomic.Int32 // counts the commands that have returned, with or without an error
}

func (l delegatingLock) send(ctx context.Context, args ...any) error {
	result := make(chan error, 1)
	go func() { result <- l.client.Do(ctx, args...).Err() }()
	err := <-result
	l.replies.Add(1)
	return err
}

func (l delegatingLock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	if l.leaks {
		go func() { select {} }()
	}
	err := l.send(ctx, "SET", "lock:{order}", "token", "NX", "PX", ttl.Milliseconds())
	return err == nil, err
}

func (l delegatingLock) Unlock(ctx context.Context) error { return l.send(ctx, "DEL", "lock:{order}") }

// play runs the lock in a world with one process. It returns how many of its commands have returned.
func (l delegatingLock) play(t *testing.T, run func(*world.Actor)) (*bubble.Problem, int32) {
	l.replies = new(atomic.Int32)
	subject := locks.Subject{New: func(client redis.UniversalClient, _ string) locks.Locker {
		l.client = client
		return l
	}}
	problem := embedded.Run(t, subject, 3, nil, func(w *world.World) {
		w.RunScenario(world.Scenario{Story: func(w *world.World) { run(w.A) }}, 1)
	})
	return problem, l.replies.Load()
}

// interruptions stop a process in the middle of its first command.
var interruptions = map[string]func(*world.Actor){
	"it crashes": func(a *world.Actor) {
		a.CrashSomewhere()
		a.TryLock(world.TTL)
	},
	"the run ends": func(a *world.Actor) {
		a.PauseSomewhere()
		a.TryLock(world.TTL)
	},
}

// An error would let the lock's goroutines exit, but a lock can react to an error in any way, even by ending the program.
func TestInterruptedCommandNeverReturns(t *testing.T) {
	for name, interruption := range interruptions {
		problem, replies := delegatingLock{}.play(t, interruption)
		require.Nil(t, problem, name)
		require.Zero(t, replies, name)
	}
}

// A dump of all goroutines needs more memory with each one that an earlier run has left blocked.
func TestInterruptedRunsDoNotGetMoreExpensive(t *testing.T) {
	const sample = 40 // with the race detector, sync.Pool drops buffers at random, so most runs allocate more
	for name, interruption := range interruptions {
		var allocated []uint64
		for range 140 + sample {
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			delegatingLock{}.play(t, interruption)
			runtime.ReadMemStats(&after)
			allocated = append(allocated, after.TotalAlloc-before.TotalAlloc)
		}
		first, last := slices.Min(allocated[:sample]), slices.Min(allocated[len(allocated)-sample:])
		require.Less(t, last, first+first/10, name)
	}
}

func TestLeakIsReportedAfterInterruptedRuns(t *testing.T) {
	for _, interruption := range interruptions {
		delegatingLock{leaks: true}.play(t, interruption)
	}
	use := func(a *world.Actor) { a.Use(world.TTL) }
	problem, replies := delegatingLock{}.play(t, use)
	require.Nil(t, problem)
	require.EqualValues(t, 2, replies)

	problem, _ = delegatingLock{leaks: true}.play(t, use)
	require.NotNil(t, problem)
	require.Equal(t, cause.Leak, problem.Cause)
	require.Equal(t, 1, problem.Goroutines)
}
