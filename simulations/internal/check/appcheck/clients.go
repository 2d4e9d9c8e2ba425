package appcheck

import (
	"cmp"
	"context"
	"runtime"

	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/simulator/stacktrace"
	"redislocklab/simulations/internal/support/i18n"
)

// callerOf returns the process that uses a client of the owner. That is another one if the client is in a package
// variable. It refuses the client of an earlier run.
func (x *execution) callerOf(ctx context.Context, owner *faultsim.Process) *faultsim.Process {
	caller, known := ctx.Value(processKey{}).(*process)
	switch {
	case known && caller.Process == owner:
		return owner
	case x.phase.Load() == running && len(x.processes) > 1:
		caller = cmp.Or(x.processOrParent(), caller) // a context can pass from one process to another
	case x.phase.Load() == closing:
		if current, found := executions.Load(stacktrace.CurrentBubble()); found && current != x {
			current.(*execution).refuse(i18n.Errorf(sharedClient, currentLine()))
		}
	}
	switch {
	case caller == nil || caller.Process == owner || caller.x.phase.Load() != running:
		return owner
	case caller.x != x:
		caller.x.refuse(i18n.Errorf(sharedClient, currentLine()))
		return owner
	}
	if x.test.sharedAt.Load() == nil {
		x.test.sharedAt.Store(new(currentLine()))
	}
	return caller.Process
}

// checkSharedClient refuses a crash if processes share a client. It would close the connections of the wrong process.
func (x *execution) checkSharedClient() {
	line := x.test.sharedAt.Load()
	if line != nil && x.anyProcess((*process).Dead) {
		x.refuse(i18n.Errorf(sharedClient, *line))
	}
}

// processOrParent returns the process that runs in the calling goroutine, or has started it; nil if there is none.
func (x *execution) processOrParent() *process {
	own, parent := goroutineAndParent()
	for _, p := range x.processes {
		if goroutine := p.goroutine.Load(); goroutine == own || goroutine == parent {
			return p
		}
	}
	return nil
}

// hookGuard is a redis.Limiter that finds commands that bypass a process's hook and so would not count as steps.
type hookGuard struct {
	x *execution
	p *faultsim.Process
}

func (g hookGuard) Allow() error {
	if g.x.phase.Load() != running || g.p.Exposed() {
		return nil
	}
	var callers [64]uintptr
	stack := stacktrace.Callers(callers[:runtime.Callers(2, callers[:])])
	if stacktrace.BypassesHooks(stack) {
		g.x.refuse(i18n.Errorf(copiedClient, sourceLine(stack)))
	}
	return nil
}

func (hookGuard) ReportResult(error) {}
