package appcheck

import (
	"context"
	"runtime"
	"testing"

	"github.com/redis/go-redis/v9"
)

// BenchmarkExplore measures explorations with one expiry and two preemptions. "MB" is all memory that the process has
// obtained so far.
func BenchmarkExplore(b *testing.B) {
	for _, h := range handlers {
		measure(b, h.name, lastTicket(2, h.buy))
	}
	measure(b, "three processes with stage 3", lastTicket(3, withStage3(sell)))
	measure(b, "three processes with stage 3 to the end", func(run *Run) {
		db := &database{left: 1}
		for range 3 {
			run.Process(func(ctx context.Context, client *redis.Client) { withStage3(sell)(ctx, client, db) })
		}
		run.Wait()
	})
}

func measure(b *testing.B, name string, program Program) {
	b.Run(name, func(b *testing.B) {
		runs := 0
		test := testing.InternalTest{Name: b.Name(), F: func(t *testing.T) { runs = explore(t, program, within(1, 0)).Runs }}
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
