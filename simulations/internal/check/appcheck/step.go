package appcheck

import (
	"context"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/stacktrace"
	"redislocklab/simulations/internal/support/i18n"
)

// processKey is the key of the *process in its context.
type processKey struct{}

var (
	executions   sync.Map    // the number of a bubble -> *execution
	everExplored atomic.Bool // until then, Step need not look for its bubble
)

// stepPoint is the name of the yield point of Step.
const stepPoint = "a step"

// Step blocks until the schedule lets the calling process continue. It does nothing outside of a process.
func Step(ctx context.Context, description string) {
	p := steppingProcess(ctx)
	if p == nil {
		return
	}
	callers := new([32]uintptr)
	runtime.Callers(2, callers[:])
	_ = p.takeStep(ctx, callers, func() error {
		token := p.NewRunToken()
		defer token.Release()
		token.Context = ctx
		token.YieldStep(stepPoint, stepSortKey(description, callers))
		p.Record(trace.Event{Kind: trace.Stepped, Call: description, Callers: callers})
		return nil
	})
}

func stepSortKey(description string, callers *[32]uintptr) string {
	return fmt.Sprint(withoutRandomWords(description), callers[:4])
}

// steppingProcess is processOf, but nil where the code takes no steps, even with the context of a process.
func steppingProcess(ctx context.Context) *process {
	p := processOf(ctx)
	if p == nil || p.x.isOtherSystem() {
		return nil
	}
	if inAssertions := p.x.phase.Load() == asserting && stacktrace.CurrentGoroutine() == p.x.test.goroutine; inAssertions {
		return nil
	}
	return p
}

// StepResult adds a result to the last step of the calling process. It does nothing outside of a process.
func StepResult(ctx context.Context, result string) {
	if p := processOf(ctx); p != nil {
		p.x.recorder.setResult(p.Name, result)
	}
}

// Note adds a line to the timeline of the calling process. It is no step, so it adds no runs, and the functions of Call
// and OnCrash can use it. It does nothing outside of a process.
func Note(ctx context.Context, text string) {
	if p := processOf(ctx); p != nil {
		p.x.recorder.note(p.Process, text)
	}
}

// OnCrash calls f if the calling process crashes. A fake uses it for what its real server does when a connection
// breaks, such as a rollback. f is atomic, and must not block.
func OnCrash(ctx context.Context, f func()) {
	if p := processOf(ctx); p != nil {
		p.x.mu.Lock()
		defer p.x.mu.Unlock()
		p.onCrash = append(p.onCrash, f)
	}
}

// processOf returns the process that calls it, or nil. Code that drops its context, as in a deferred rollback with
// context.Background(), must not lose its steps. So the goroutine identifies the process then.
func processOf(ctx context.Context) *process {
	if p, ok := ctx.Value(processKey{}).(*process); ok {
		return p
	}
	if !everExplored.Load() {
		return nil
	}
	found, ok := executions.Load(stacktrace.CurrentBubble())
	if !ok {
		return nil
	}
	x := found.(*execution)
	if x.phase.Load() == settingUp || x.isOtherSystem() {
		return nil
	}
	p := x.currentProcess()
	if p == nil && x.phase.Load() == running {
		x.refuse(i18n.Errorf(foreignContext, currentLine()))
	}
	return p
}

// currentProcess returns the process whose function runs in the calling goroutine, or nil.
func (x *execution) currentProcess() *process {
	goroutine := stacktrace.CurrentGoroutine()
	for _, p := range x.processes {
		if p.goroutine.Load() == goroutine {
			return p
		}
	}
	return nil
}

// When the context of a transaction ends, database/sql waits until the driver has returned. Before Go 1.27, it waits with
// a mutex, which stops the simulated clock. So a step in such a driver returns when its context ends, as a real driver
// does, even if the process is paused or has crashed.

// takeStep calls step, which blocks until its turn. In a transaction, it returns early if ctx ends.
func (p *process) takeStep(ctx context.Context, callers *[32]uintptr, step func() error) error {
	if !p.returnsEarly(ctx, callers) {
		return step()
	}
	result := make(chan error, 1)
	go func() {
		defer close(result)
		p.x.protect(p.Name, func() { result <- step() })
	}()
	select {
	case err, returned := <-result:
		if returned {
			return err
		}
	case <-ctx.Done():
		if !p.Dead() {
			return ctx.Err()
		}
	}
	runtime.Goexit()
	return nil
}

// returnsEarly reports whether a step is a statement of a transaction, with a context that can end. Nothing waits for
// a commit.
func (p *process) returnsEarly(ctx context.Context, callers *[32]uintptr) bool {
	if ctx.Done() == nil || ctx.Done() == p.Context().Done() {
		return false
	}
	return slices.ContainsFunc(stacktrace.Callers(callers[:]), func(f stacktrace.Frame) bool {
		if strings.HasPrefix(f.Function, "database/sql.(*Tx).Commit") {
			return false
		}
		return strings.HasPrefix(f.Function, "database/sql.(*Tx).") || strings.HasPrefix(f.Function, "database/sql.(*Stmt).")
	})
}

// endsTransaction reports whether database/sql has started the goroutine to roll back when a context ends.
func endsTransaction(g stacktrace.Goroutine) bool {
	return slices.ContainsFunc(g.Frames, func(f stacktrace.Frame) bool { return f.Function == "database/sql.(*Tx).awaitDone" })
}
