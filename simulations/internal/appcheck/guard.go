package appcheck

import (
	"context"
	"fmt"
	"net/http/httptrace"
	"runtime"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"redislocklab/simulations/internal/sim"
	"redislocklab/simulations/internal/stall"
	"redislocklab/simulations/stacktrace"
	"redislocklab/simulations/translate"
)

// execute runs the program once, in a new bubble, and watches it from outside. After an error, the goroutines of the
// bubble may stay blocked for as long as the test binary runs.
func (e *exploration) execute(p plan) (*execution, error) {
	x := &execution{plan: p, bounds: e.bounds, refusal: make(chan error, 1)}
	failedBefore, leaked, done := e.t.Failed(), false, make(chan struct{})
	go func() {
		defer close(done)
		defer func() { leaked = isLeak(recover()) }()
		synctest.Test(e.t, func(*testing.T) { x.runProgram(e.program) })
	}()
	if err := x.watch(done); err != nil {
		return nil, err
	}
	if x.failedOuterTest = e.t.Failed() && !failedBefore; x.failedOuterTest && x.failure == "" {
		x.failure = translate.Text(testFailed) + "\n"
	}
	e.steps += len(x.taken)
	if leaked {
		if e.leaking++; e.leaking > maxLeakingRuns {
			return nil, fmt.Errorf(leaksGoroutines, maxLeakingRuns)
		}
	}
	return x, nil
}

// isLeak reports whether synctest has panicked because goroutines remain. That is no failure: they would end with
// their process. Any other panic continues.
func isLeak(recovered any) bool {
	if recovered != nil && !strings.HasPrefix(fmt.Sprint(recovered), "deadlock:") {
		panic(recovered)
	}
	return recovered != nil
}

// refuse ends the exploration, because the program cannot be explored. It blocks on a channel from outside of the
// bubble, so that the scheduler and the clock stop.
func (x *execution) refuse(format string, args ...any) {
	select {
	case x.refusal <- fmt.Errorf(format, args...):
	default: // only the first reason counts
	}
	<-never
}

var never = make(chan struct{})

// watch returns when the run is done, or with the reason why it cannot be explored.
func (x *execution) watch(done <-chan struct{}) error {
	if x.watchNetwork {
		if err := x.sampleNetwork(done); err != nil {
			return err
		}
	}
	var watch stall.Watch
	for {
		select {
		case <-done:
			if !x.completed {
				return fmt.Errorf(blockedTest, userLineIn(stall.Goroutines(x.bubbleID())))
			}
			return nil
		case err := <-x.refusal:
			return err
		case <-time.After(stall.Interval):
			if err := networkError(x.bubbleID()); err != nil {
				return err
			}
			if err := stallError(watch.Check(x.bubbleID())); err != nil {
				return err
			}
		}
	}
}

// sampleNetwork looks at the goroutines as often as possible for a moment. A real server that replies at once does
// not stall the run, but its data would be outside of the exploration.
func (x *execution) sampleNetwork(done <-chan struct{}) error {
	for end := time.Now().Add(100 * time.Millisecond); time.Now().Before(end); runtime.Gosched() {
		select {
		case <-done:
			return nil
		default:
		}
		if err := networkError(x.bubbleID()); err != nil {
			return err
		}
	}
	return nil
}

func networkError(bubble string) error {
	if bubble == "" { // it has not started
		return nil
	}
	inNetwork := func(f stacktrace.Frame) bool {
		return strings.HasPrefix(f.Function, "net.(*netFD)") || strings.HasPrefix(f.Function, "net.(*Dialer)")
	}
	all := stall.Goroutines(bubble)
	for _, g := range all {
		if slices.ContainsFunc(g.Frames, inNetwork) {
			return fmt.Errorf(realNetwork, userLineIn(append([]stacktrace.Goroutine{g}, all...)))
		}
	}
	return nil
}

// withoutNetwork returns a context with which packages net and net/http open no connection.
func (x *execution) withoutNetwork(ctx context.Context) context.Context {
	refuse := func() { x.refuse(realNetwork, currentLine()) }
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
		case s.AllBlocked && stall.WaitsForMutex(g):
			return fmt.Errorf(contendedMutex, line)
		case stall.Blocked(g):
		case !strings.HasPrefix(g.State, "run"): // running, runnable
			return fmt.Errorf(notSimulated, line)
		case s.Computed:
			return fmt.Errorf(endlessLoop, line)
		}
	}
	return nil
}

// hookGuard finds commands that bypass the hook of a process, and would be no steps. A copy of a client from WithTimeout
// loses the hooks, but keeps this redis.Limiter.
type hookGuard struct {
	x *execution
	p *sim.Process
}

func (g hookGuard) Allow() error {
	if g.x.phase.Load() != running || g.p.Exposed() {
		return nil
	}
	var callers [64]uintptr
	stack := stacktrace.Callers(callers[:runtime.Callers(2, callers[:])])
	if !slices.ContainsFunc(stack, func(f stacktrace.Frame) bool { return strings.Contains(f.File, "/clienthook/") }) {
		g.x.refuse(copiedClient, sourceLine(stack))
	}
	return nil
}

func (hookGuard) ReportResult(error) {}
