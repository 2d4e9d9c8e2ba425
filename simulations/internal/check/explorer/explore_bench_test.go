package explorer

import (
	"context"
	"fmt"
	"runtime/debug"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/locks"
)

// BenchmarkExplore measures complete explorations, and the share of schedules that they need not execute.
func BenchmarkExplore(b *testing.B) {
	for _, bench := range []struct {
		name   string
		stages []locks.Subject
		bounds Bounds
	}{
		{"stages-1-to-3", simulations.Stages()[:3], Bounds{Actors: 3, Expiries: 2, Check: []oracle.Invariant{noPromise}}},
		{"stages-1-to-3", simulations.Stages()[:3], Bounds{Actors: 3, Expiries: 2, Faults: 1, Check: []oracle.Invariant{noPromise}}},
		{"stage-4", simulations.Stages()[3:4], Bounds{Actors: 2, Expiries: 2, Faults: 1}},
		{"stage-5", simulations.Stages()[4:], Bounds{Actors: 2, Expiries: 2, Faults: 1}},
		{"stage-5", simulations.Stages()[4:], Bounds{Actors: 3, Faults: 1}},
		{"fenced", beyond.Subjects()[:1], Bounds{Actors: 3, Expiries: 2}},
		{"quorum", beyond.Subjects()[1:2], Bounds{}},
	} {
		bounds := bench.bounds.withDefaultCounts()
		bounds.OnlyFaults = "ckqrs" // without the delays
		name := fmt.Sprintf("%s/actors=%d/expiries=%d/faults=%d", bench.name, bounds.Actors, bounds.Expiries, bounds.Faults)
		b.Run(name, func(b *testing.B) {
			var schedules, states, runs, commands int
			for b.Loop() {
				for _, subject := range bench.stages {
					asTest(b, func(t *testing.T) {
						e := newExplorer(t, subject, bench.bounds, reduced)
						report := e.explore(t, nil)
						if report.Verdict != verdict.Holds {
							t.Errorf("%s\n%s", report.Schedule, report)
						}
						schedules += report.Schedules
						states += report.States
						runs += report.Runs
						commands += e.commands
					})
				}
			}
			perSecond(b, schedules, "schedules")
			perSecond(b, states, "states")
			perSecond(b, commands, "commands")
			b.ReportMetric(100*(1-float64(runs)/float64(schedules)), "%saved")
		})
	}
}

// BenchmarkFloor measures what the explorer cannot save: an embedded Redis for each run, two connections,
// and as many scripts as a run of stage 5 has commands.
func BenchmarkFloor(b *testing.B) {
	const runs, scripts = 1000, 12
	defer debug.SetGCPercent(debug.SetGCPercent(400)) // as Explore does
	acquire := redis.NewScript(`if redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) then return 0 end
		return redis.call('PTTL', KEYS[1])`)
	run := func(t *testing.T) {
		server := embedded.New()
		defer server.Close()
		for range 2 {
			client := server.Connect()
			for range scripts / 2 {
				if err := acquire.Run(context.Background(), client, []string{"lock"}, "token", time.Minute.Milliseconds()).Err(); err != nil {
					t.Error(err)
				}
			}
			_ = client.Close()
		}
	}
	for b.Loop() {
		asTest(b, func(t *testing.T) {
			var workers sync.WaitGroup
			for range 2 {
				workers.Go(func() {
					t.Run("worker", func(t *testing.T) {
						for range runs / 2 {
							synctest.Test(t, run)
						}
					})
				})
			}
			workers.Wait()
		})
	}
	perSecond(b, b.N*runs*scripts, "commands")
}

func perSecond(b *testing.B, n int, unit string) {
	b.ReportMetric(float64(n)/b.Elapsed().Seconds(), unit+"/s")
}

// asTest runs f as a test, because synctest does not support benchmarks.
func asTest(b *testing.B, f func(*testing.T)) {
	all := func(string, string) (bool, error) { return true, nil }
	if !testing.RunTests(all, []testing.InternalTest{{Name: b.Name(), F: f}}) {
		b.Fail()
	}
}
