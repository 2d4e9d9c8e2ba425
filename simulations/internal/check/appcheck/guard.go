package appcheck

import (
	"cmp"
	"context"
	"fmt"
	"net/http/httptrace"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"redislocklab/simulations/internal/simulator/stacktrace"
	"redislocklab/simulations/internal/simulator/stall"
	"redislocklab/simulations/internal/support/i18n"
)

// executeOnce runs the program, in a new bubble, and watches it from outside. After an error, the goroutines of the
// bubble may stay blocked for as long as the test binary runs.
func (e *exploration) executeOnce(p plan) (*execution, error) {
	if e.isOutOfTime() {
		return nil, errOutOfTime
	}
	x := e.newExecution(p)
	failedBefore := e.t.Failed()
	var err error
	run := func() {
		x.guard.Start(e.t, func(*testing.T) { x.runProgram(e.program) })
		err = x.guard.watch(p.watchNetwork)
	}
	withGenerator(e.seeded, func() {
		if p.watchDraws {
			x.usedGenerator = drawsNumbers(run)
		} else {
			run()
		}
	})
	if err != nil {
		return nil, err
	}
	if !x.completed {
		return nil, i18n.Errorf(blockedTest, userLineIn(x.guard.Goroutines()))
	}
	x.failedOuterTest = e.t.Failed() && !failedBefore
	if x.failedOuterTest && x.failure == "" {
		x.failure = i18n.Text(testFailed) + "\n"
	}
	if x.guard.Panicked != nil { // goroutines remain; that is no failure, because they would end with their process
		e.leaking++
	}
	if e.leaking > maxLeakingRuns {
		return nil, i18n.Errorf(leaksGoroutines, maxLeakingRuns)
	}
	return x, nil
}

// refuse ends the exploration, because the program cannot be explored. The scheduler and the clock stop.
func (x *execution) refuse(reason error) { x.guard.Abandon(reason) }

// guard watches a run from outside of its bubble.
type guard struct{ stall.Guard }

// watch returns when the run is done, or with the reason why it cannot be explored.
func (g *guard) watch(network bool) error {
	if network {
		if err := g.sampleNetwork(); err != nil {
			return err
		}
	}
	if err := g.Wait(func(s *stall.Stall) error { return cmp.Or(g.networkError(), stallError(s)) }); err != nil {
		return err
	}
	if panicked := g.Panicked; panicked != nil && !strings.HasPrefix(fmt.Sprint(panicked), "deadlock:") {
		panic(panicked)
	}
	return nil
}

// sampleNetwork looks at the goroutines as often as possible for a moment. A real server that replies at once does
// not stall the run, but its data would be outside of the exploration.
func (g *guard) sampleNetwork() error {
	for end := time.Now().Add(100 * time.Millisecond); time.Now().Before(end); runtime.Gosched() {
		select {
		case <-g.Done():
			return nil
		default:
		}
		if err := g.networkError(); err != nil {
			return err
		}
	}
	return nil
}

func (g *guard) networkError() error {
	inNetwork := func(f stacktrace.Frame) bool {
		return strings.HasPrefix(f.Function, "net.(*netFD)") || strings.HasPrefix(f.Function, "net.(*Dialer)")
	}
	all := g.Goroutines()
	for _, goroutine := range all {
		if slices.ContainsFunc(goroutine.Frames, inNetwork) {
			return i18n.Errorf(realNetwork, userLineIn(append([]stacktrace.Goroutine{goroutine}, all...)))
		}
	}
	return nil
}

// withoutNetwork returns a context with which packages net and net/http open no connection.
func (x *execution) withoutNetwork(ctx context.Context) context.Context {
	refuse := func() { x.refuse(i18n.Errorf(realNetwork, currentLine())) }
	return httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{
		GetConn:      func(string) { refuse() },
		DNSStart:     func(httptrace.DNSStartInfo) { refuse() },
		ConnectStart: func(_, _ string) { refuse() },
	})
}

// stallError explains a run that makes no progress; nil: it may still continue.
func stallError(s *stall.Stall) error {
	if s == nil {
		return nil
	}
	for _, g := range s.Goroutines {
		line := sourceLine(g.Frames)
		switch {
		case s.AllBlocked && stall.WaitsForMutex(g) && endsTransaction(g):
			return i18n.Errorf(blockedRollback, userLineIn(s.Goroutines))
		case s.AllBlocked && stall.WaitsForMutex(g):
			return i18n.Errorf(contendedMutex, line)
		case stall.Blocked(g):
		case !stall.Computes(g):
			return i18n.Errorf(notSimulated, line)
		case s.Computed:
			return i18n.Errorf(endlessLoop, line)
		}
	}
	return nil
}

// These are the reasons why a program cannot be explored.
const (
	negativeBound   = "the options Expiries, Faults and Preemptions must not be negative"
	replayOutOfTime = "go test's timeout was about to expire while the schedule was being repeated; raise -timeout"
	missingLimit    = "the options TimeLimit and MaxSteps must be positive"
	unknownKind     = "the kinds of faults are %s"
	wrongCalls      = "the test must call run.Process one to four times, and then run.Wait once"
	notRepeatable   = "the same schedule does not lead to the same run; likely causes are data that outlives a run, a select with several ready cases, map iteration order, and choices from math/rand/v2; create all data in the test function, sort the keys, and use math/rand; a deadline that falls on a tick can also cause this, so choose a timeout that is not a multiple of the ticker's interval"
	sharedClient    = "the command at %s uses the client of another process or run, which happens when a client is kept in a package variable; pass the client from run.Process as an argument, or keep it in a per-process struct"
	mapOrder        = "the steps at %s come in a different order each time, as in a loop over a map, and that changes the run; loop over slices.Sorted(maps.Keys(m))"
	randomDelay     = "the code has random delays or TTLs that cannot be seeded, as from math/rand/v2 or crypto/rand; use the functions of math/rand, or a fixed value in the test; a deadline that falls on a tick can also cause this, so choose a timeout that is not a multiple of the ticker's interval"
	disturbedSeed   = "the code has random delays although math/rand has a fixed seed; a parallel test or a second goroutine draws from it at the same time, or the delays come from math/rand/v2; remove t.Parallel, or use a fixed delay in the test; a deadline that falls on a tick can also cause this, so choose a timeout that is not a multiple of the ticker's interval"
	blockedRollback = "a transaction's context is done, but its statement at %s is still running, and database/sql waits for it on a mutex; pass that context to every statement and to Step or Call, and let it interrupt every sleep in the fake driver"
	contendedMutex  = "a goroutine waits for a sync.Mutex at %s that is held during a command, a step or a sleep, which stops the simulated clock; give each process its own mutex, or if goroutines must share one, replace it with a channel of capacity 1 that is created inside the run"
	realNetwork     = "the code uses a real network connection at %s; use the client from run.Process for Redis and a fake for other services"
	notSimulated    = "the code waits at %s for something that is not simulated, such as a channel created outside the run"
	endlessLoop     = "the code loops at %s without a step or a sleep"
	busyLoop        = "the processes take thousands of steps at one instant; a loop that waits for another process needs a sleep"
	foreignContext  = "Step at %s cannot tell which process called it; pass a context derived from the one that run.Process provides"
	setupClient     = "a process writes with run.Redis's client at %s, whose commands do not count as steps; use the client from run.Process"
	copiedClient    = "the command at %s does not count as a step, because client.WithTimeout drops the client's hooks; use context.WithTimeout"
	unknownCommand  = "the embedded Redis does not support %s"
	leaksGoroutines = "more than %d runs have left goroutines behind, which uses up memory; make them return when their process's context is cancelled"
	blockedTest     = "the test is blocked forever at %s; the processes run only during run.Wait"
	noSchedule      = "%q is not a schedule; a schedule consists of steps like A, A2, Ac, B, t and f"
	notEnabled      = "the schedule does not fit this test: its step %d, %s, is not possible there, which is normal if the code has changed"
)

// These describe a run.
const (
	processPanics = "process %s panics at %s: %s"
	testPanics    = "the test panics at %s: %s"
	notEnded      = "process %s has not finished after %s of simulated time; it is at %s"
	testFailed    = "t failed in this run: either there is a data race, or an assertion was given t instead of run"
	longRun       = "the run was stopped after %d steps; if it would finish by itself, make the code poll less often"
	outerTest     = "the run was aborted through t or runtime.Goexit; pass run instead of t to assertions"
	lostOneWrite  = "failover: Redis loses its last write"
	lostWrites    = "failover: Redis loses its last %d writes"
	unknownLine   = "an unknown line"
)
