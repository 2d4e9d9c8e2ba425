package peers_test

import (
	"context"
	"fmt"
	"runtime"
	"sync"
	"testing"
	"time"

	"github.com/go-redsync/redsync/v4"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/appcheck"
)

// redsync sends every command from a new goroutine, which runs the same function for Lock, Extend and Unlock.
func TestTimelineHasTheLineThatCallsALibrary(t *testing.T) {
	for name, start := range map[string]func(func()){
		"the process":        func(f func()) { f() },
		"a goroutine":        func(f func()) { go f() },
		"a nested goroutine": func(f func()) { go func() { go f() }() },
		"a WaitGroup":        func(f func()) { new(sync.WaitGroup).Go(f) },
		"a timer":            func(f func()) { time.AfterFunc(time.Second, f) },
	} {
		t.Run(name, func(t *testing.T) {
			var want []string
			noteLine := func(ctx context.Context) context.Context {
				_, _, line, _ := runtime.Caller(1)
				want = append(want, fmt.Sprint("timeline_test.go:", line))
				return ctx
			}
			found, err := appcheck.Explore(t, func(run *appcheck.Run) {
				want = nil
				run.Process(func(ctx context.Context, client *redis.Client) {
					mutex := redsync.New(goredis.NewPool(client)).NewMutex("job")
					working, finish := context.WithCancel(ctx)
					extend := func() {
						done := make(chan struct{})
						start(func() {
							defer close(done)
							_, _ = mutex.ExtendContext(noteLine(working))
						})
						<-done
					}
					_ = mutex.LockContext(noteLine(ctx))
					extend()
					finish()
					_, _ = mutex.UnlockContext(noteLine(ctx))
					time.Sleep(time.Minute)
					extend() // this one is not sent
				})
				run.Process(func(_ context.Context, client *redis.Client) { // A must not get this process's lines
					time.Sleep(30 * time.Second)
					start(func() { _, _ = redsync.New(goredis.NewPool(client)).NewMutex("other").Extend() })
				})
				run.Wait()
				run.Fail("show the timeline")
			}, appcheck.DefaultBounds())
			require.NoError(t, err)

			var got []string
			for _, e := range found.Trace {
				if e.Actor == "A" && e.Command.Name != "" {
					got = append(got, e.Source)
				}
			}
			require.Equal(t, want, got)
		})
	}
}
