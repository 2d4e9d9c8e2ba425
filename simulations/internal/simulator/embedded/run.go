package embedded

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/simulator/bubble"
	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/locks"
)

// Run calls run with a new world in a new bubble, and closes the world afterwards. It returns what the
// lock did to the bubble, such as leaving a goroutine behind; nil: nothing.
func Run(t *testing.T, subject locks.Subject, actors int, about []oracle.Invariant, run func(w *world.World)) *bubble.Problem {
	t.Helper()
	var w *world.World
	err := bubble.Run(t, func(t *testing.T) {
		w = newWorld(t, subject, actors, about...)
		bubble.DescribeCalls(w.Calls)
		defer closeWorld(w)
		run(w)
	})
	problem, _ := err.(*bubble.Problem)
	if problem != nil && problem.Left && w.Interrupted() { // an interrupted lock had no chance to clean up
		return nil
	}
	if problem != nil && problem.Cause.IsPanic() && w != nil { // nil: New has panicked
		events := w.Trace()
		problem.Trace = &events
	}
	return problem
}

// closeWorld closes w, and skips the costly search for leaks if Run would discard them anyway.
//
// A goroutine that waits for the result of an interrupted command stays blocked, and keeps its memory, until the program
// exits. An error would let it exit, but the lock could react with a panic that nothing can catch.
func closeWorld(w *world.World) {
	w.Close()
	if w.Interrupted() {
		bubble.IgnoreLeaks()
	}
}

// newWorld creates a world with as many servers as the subject needs.
func newWorld(t *testing.T, subject locks.Subject, actors int, about ...oracle.Invariant) *world.World {
	var servers []world.Redis
	for range subject.Servers() {
		servers = append(servers, New())
	}
	time.Sleep(350 * time.Millisecond) // starting at a full second would favour a lock that counts in seconds
	return world.New(t, clock{subject.Odd}, servers, subject, "order", actors, about...)
}

// InBubble runs a test against an empty server, on a fake clock. Each client from connect belongs to one
// process. t fails if the lock leaves goroutines or connections behind.
func InBubble(t *testing.T, test func(t *testing.T, connect func() redis.UniversalClient)) {
	t.Helper()
	if err := TryInBubble(t, test); err != nil {
		t.Fatal(err)
	}
}

// TryInBubble is like InBubble, but returns what the lock did to the bubble as an error.
func TryInBubble(t *testing.T, test func(t *testing.T, connect func() redis.UniversalClient)) error {
	t.Helper()
	return tryInBubble(t, false, test)
}

// TryStrictly is like TryInBubble, but no time passes while a lock tries again and again without a pause. So such a
// lock never returns.
func TryStrictly(t *testing.T, test func(t *testing.T, connect func() redis.UniversalClient)) error {
	t.Helper()
	return tryInBubble(t, true, test)
}

func tryInBubble(t *testing.T, strict bool, test func(t *testing.T, connect func() redis.UniversalClient)) error {
	t.Helper()
	return bubble.Run(t, func(t *testing.T) {
		server := New()
		server.strict = strict
		t.Cleanup(func() {
			time.Sleep(5 * time.Second) // lets the background goroutines of go-redis end
			server.Close()
		})
		test(t, func() redis.UniversalClient {
			client := server.Connect()
			t.Cleanup(func() {
				synctest.Wait() // the lock may still be closing its own connections
				_ = client.Close()
			})
			return client
		})
	})
}

// clock is the fake clock of a bubble: it advances only when all goroutines are blocked. If it is
// fractional, all durations of a run are 5% longer: a TTL of 10s becomes 10.5s, which shows whether a lock
// rounds it to seconds.
type clock struct{ fractional bool }

func (c clock) Scaled(d time.Duration) time.Duration {
	if c.fractional {
		return d + d/20
	}
	return d
}

func (clock) After(now, d time.Duration) time.Duration { return now + d }
func (clock) Slack() time.Duration                     { return 0 }
func (clock) Rest() time.Duration                      { return time.Hour }
func (clock) Still(func() faultsim.Activity)           { synctest.Wait() }
func (clock) Touch()                                   {}
