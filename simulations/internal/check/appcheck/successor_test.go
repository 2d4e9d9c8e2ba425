package appcheck

import (
	"context"
	"crypto/rand"
	"fmt"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/support/testlevel"
)

func crashesWithin(maxPause time.Duration) Bounds {
	b := within(1, faults.KindCrash)
	b.MaxPause = maxPause
	return b
}

func holdsBriefly(ctx context.Context, client *redis.Client) {
	if client.SetNX(ctx, "lock", 1, ttl).Val() {
		client.Del(ctx, "lock")
	}
}

func TestSuccessorAddsRunsOnlyWithCrashAndMaxPause(t *testing.T) {
	lostReply := crashesWithin(time.Second)
	lostReply.Kinds = faults.KindLostReply
	for name, c := range map[string]struct {
		bounds Bounds
		runs   int
	}{
		"no fault":      {pausesUpTo(time.Second), 8},
		"another fault": {lostReply, 28},
		"no MaxPause":   {crashesWithin(NoMaxPause), 30},
		"both":          {crashesWithin(time.Second), 60 + 8}, // either holder can crash at four points
	} {
		require.Equal(t, c.runs, explore(t, lastTicket(2, withStage3(sell)), c.bounds).Runs, name)
	}
}

// A process that has begun would have to be paused for the whole lease.
func TestSuccessorPausesNoOtherProcess(t *testing.T) {
	testlevel.Long(t)
	for name, start := range map[string]func(step func()){
		"a step":                    func(step func()) { step() },
		"a step after a sleep":      func(step func()) { time.Sleep(time.Millisecond); step() },
		"a goroutine that it began": func(step func()) { time.AfterFunc(500*time.Millisecond, step) },
	} {
		t.Run(name, func(t *testing.T) {
			result := explore(t, func(run *Run) {
				processes(holdsBriefly, holdsBriefly, func(ctx context.Context, _ *redis.Client) {
					Step(ctx, "begin")
					start(func() {
						began := time.Now()
						if Step(ctx, "write"); time.Since(began) > time.Second {
							run.Fail("paused for too long")
						}
					})
				})(run)
			}, crashesWithin(time.Second))
			require.Empty(t, result.Failure, timeline(result))
			require.True(t, result.Expired)
		})
	}
}

func TestWhichLateStartIsASuccessors(t *testing.T) {
	leavesGoroutine := func(ctx context.Context, _ *redis.Client) {
		Step(ctx, "begin")
		time.AfterFunc(time.Second, func() { Step(ctx, "write") })
	}
	keepsKey := func(ctx context.Context, client *redis.Client) { client.Set(ctx, "record", 1, ttl) }
	for name, c := range map[string]struct {
		first, second function
		schedule      string
		want          bool
	}{
		"after the holder's crash":     {holdsBriefly, takesSteps(2), "AkBBtC", true},
		"while a process is under way": {holdsBriefly, takesSteps(2), "AkBtC", false},
		"after another's crash":        {keepsKey, takesSteps(2), "ABctC", false},
		"a replay of a paused write":   {holdsBriefly, leavesGoroutine, "AkBtC", true},
	} {
		result, err := Replay(t, processes(c.first, c.second, takesSteps(1)), crashesWithin(time.Second), c.schedule)
		require.NoError(t, err, name)
		want := Pause{Process: "C", Length: ttl + time.Millisecond, AtStart: true, OfSuccessor: c.want}
		require.Contains(t, result.Pauses, want, name)
	}
}

// The successor is already waiting when the holder crashes.
func TestSuccessorOfAHolderThatSleeps(t *testing.T) {
	for work, found := range map[time.Duration]bool{100 * time.Millisecond: true, 2 * time.Second: false} {
		result := explore(t, lastTicket(2, withStage3(func(ctx context.Context, client *redis.Client, db *database) {
			if client.Exists(ctx, "sold").Val() == 0 {
				time.Sleep(work)
				db.write(ctx, 0)
				client.Set(ctx, "sold", 1, 0)
			}
		})), crashesWithin(time.Second))
		require.Equal(t, found, result.Failure != "", work)
		if found {
			lateStart := Pause{Process: "B", Length: ttl + time.Millisecond, AtStart: true, OfSuccessor: true}
			require.Equal(t, []Pause{lateStart}, result.Pauses)
		}
	}
}

// These names are too short to look random, so each run has a new lease.
func TestLeasesThatDifferInEachRunDoNotRestartTheSearchForever(t *testing.T) {
	for name, end := range map[string]func(ctx context.Context, client *redis.Client, key string){
		"released":  func(ctx context.Context, client *redis.Client, key string) { client.Del(ctx, key) },
		"completed": func(ctx context.Context, client *redis.Client, key string) { client.Persist(ctx, key) },
	} {
		bounds := crashesWithin(time.Second)
		bounds.MaxSteps = 2000
		require.Empty(t, explore(t, processes(holdsBriefly, func(ctx context.Context, client *redis.Client) {
			key := rand.Text()[:8]
			client.Set(ctx, key, 1, ttl)
			end(ctx, client, key)
		}), bounds).Failure, name)
	}
}

// withCache is a crash test whose setup stores keys with so many different TTLs. No process uses them.
func withCache(ttls int) Program {
	return func(run *Run) {
		ctx, pipe := context.Background(), run.Redis().Pipeline()
		for i := range ttls {
			pipe.Set(ctx, fmt.Sprint("cache:", i), i, time.Hour+time.Duration(i)*time.Second)
		}
		_, _ = pipe.Exec(ctx)
		processes(holdsBriefly, holdsBriefly)(run)
	}
}

// Allocations stand in for the time, which would depend on the machine. BenchmarkCrashWithManyTTLs measures that.
func TestWorkOfACrashTestGrowsLinearlyWithTheTTLs(t *testing.T) {
	allocations := func(ttls int) float64 {
		return testing.AllocsPerRun(1, func() { explore(t, withCache(ttls), crashesWithin(time.Second)) })
	}
	require.Less(t, allocations(200), 2.2*allocations(100))
}
