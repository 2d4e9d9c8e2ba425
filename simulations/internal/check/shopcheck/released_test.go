package shopcheck

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/appcheck"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/testlevel"
	renewal "redislocklab/stage5_renewal"
)

// Users keep printed schedules in tests and bug reports. Each line of the file has a program, a schedule, and the run
// that release 89198f2 made of them. It is a record of that release, so -update does not rewrite it.
// Two fixes have added steps: "update" asks for the buyer's ticket after a rejected decrement, and in four runs of
// "waiter", Lock asks again after a late reply. In three runs of "watcher", EXEC and UNWATCH are now lost, because a
// network error has broken their connection.
func TestReleasedSchedulesReplayTheSameRun(t *testing.T) {
	testlevel.Long(t)
	text, err := os.ReadFile("testdata/released_runs.txt")
	require.NoError(t, err)
	programs := releasedPrograms()
	for line := range strings.Lines(string(text)) {
		fields := strings.Split(strings.TrimSpace(line), "; ")
		name, schedule, want := fields[0], fields[1], fields[2:]
		t.Run(name+"/"+schedule, func(t *testing.T) {
			result, err := appcheck.Replay(t, programs[name], appcheck.DefaultBounds(), schedule)
			require.NoError(t, err)
			require.Equal(t, want, releasedEvents(result))
		})
	}
}

// releasedEvents lists what has happened in a run, and its verdict. A timeline may show more, and in other words.
func releasedEvents(result appcheck.Result) (events []string) {
	kinds := []trace.Kind{
		trace.Carried, trace.Sent, trace.Stepped, trace.Subscribed, trace.KeyExpired, trace.Crashed, trace.FailedOver,
		trace.Lost, trace.ReplyLost, trace.Delayed, trace.ArrivedLate, trace.TimedOut, trace.ReplyDelayed, trace.ReplyArrived,
	}
	for _, e := range result.Trace {
		if !slices.Contains(kinds, e.Kind) {
			continue
		}
		what := string(e.Kind)
		switch e.Kind {
		case trace.Carried:
			what = e.Command.Name
		case trace.Stepped:
			what = e.Call
		}
		words := fmt.Sprintln(e.At, e.Actor, what, e.Command.Reply.Text)
		events = append(events, strings.Join(strings.Fields(words), " "))
	}
	return append(events, fmt.Sprint("fails: ", result.Failure != ""))
}

// releasedPrograms returns the cells of the shop's table, and programs as users of locktest write them.
func releasedPrograms() map[string]appcheck.Program {
	programs := map[string]appcheck.Program{
		"sleeper": twice(sleepsWithLock), "poller": twice(pollsWithDeadline), "waiter": twice(waitsForLock),
		"goroutines": twice(writesInGoroutines), "watcher": twice(watchesCounter),
	}
	for _, h := range Handlers() {
		for _, s := range Situations() {
			programs[h.Name+" "+s.Name] = s.program(h)
		}
	}
	return programs
}

func twice(process func(context.Context, *redis.Client)) appcheck.Program {
	return func(run *appcheck.Run) {
		run.Redis().Set(context.Background(), "untouched", 1, 3*time.Second)
		run.Process(process)
		run.Process(process)
		run.Wait()
	}
}

func sleepsWithLock(ctx context.Context, client *redis.Client) {
	client.Set(ctx, "seen", 1, time.Minute)
	if client.SetNX(ctx, "lock", 1, 10*time.Second).Val() {
		appcheck.Step(ctx, "read")
		time.Sleep(time.Millisecond)
		appcheck.Step(ctx, "write")
		client.Del(ctx, "lock")
	}
}

func pollsWithDeadline(ctx context.Context, client *redis.Client) {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	for !client.SetNX(ctx, "lock", 1, 10*time.Second).Val() {
		if ctx.Err() != nil {
			return
		}
		time.Sleep(2 * time.Second)
	}
	appcheck.Step(ctx, "work")
	client.Del(ctx, "lock")
}

func waitsForLock(ctx context.Context, client *redis.Client) {
	lock := renewal.New(client, "job")
	if lock.Lock(ctx, 10*time.Second) == nil {
		time.Sleep(4 * time.Second)
		appcheck.Step(ctx, "work")
		_ = lock.Unlock(ctx)
	}
}

func writesInGoroutines(ctx context.Context, client *redis.Client) {
	var both sync.WaitGroup
	both.Go(func() { client.Incr(ctx, "count") })
	both.Go(func() { client.Expire(ctx, "count", time.Second) })
	both.Wait()
}

func watchesCounter(ctx context.Context, client *redis.Client) {
	_ = client.Watch(ctx, func(tx *redis.Tx) error {
		n, _ := tx.Get(ctx, "count").Int()
		_, err := tx.TxPipelined(ctx, func(p redis.Pipeliner) error { return p.Set(ctx, "count", n+1, time.Second).Err() })
		return err
	}, "count")
}
