package appcheck

import (
	"context"
	"runtime"
	"strconv"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
)

// BenchmarkExplore measures explorations with one expiry and two preemptions. "MB" is all memory that the process has
// obtained so far.
func BenchmarkExplore(b *testing.B) {
	for _, h := range handlers {
		measure(b, h.name, lastTicket(2, h.buy), within(1, 0))
	}
	measure(b, "three processes with stage 3", lastTicket(3, withStage3(sell)), within(1, 0))
	measure(b, "three processes with stage 3 to the end", func(run *Run) {
		db := &database{left: 1}
		for range 3 {
			run.Process(func(ctx context.Context, client *redis.Client) { withStage3(sell)(ctx, client, db) })
		}
		run.Wait()
	}, within(1, 0))
}

func BenchmarkCrashWithManyTTLs(b *testing.B) {
	for _, ttls := range []int{100, 1000} {
		measure(b, strconv.Itoa(ttls), withCache(ttls), crashesWithin(time.Second))
	}
}

func measure(b *testing.B, name string, program Program, bounds Bounds) {
	b.Run(name, func(b *testing.B) {
		runs := 0
		test := testing.InternalTest{Name: b.Name(), F: func(t *testing.T) { runs = explore(t, program, bounds).Runs }}
		for b.Loop() { // synctest needs a test
			if !testing.RunTests(func(string, string) (bool, error) { return true, nil }, []testing.InternalTest{test}) {
				b.Fail()
			}
		}
		var memory runtime.MemStats
		runtime.ReadMemStats(&memory)
		b.ReportMetric(float64(runs), "runs")
		b.ReportMetric(float64(memory.Sys)/1e6, "MB")
	})
}
