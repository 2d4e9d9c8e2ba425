package appcheck

import (
	"cmp"
	"context"
	"runtime"
	"slices"
	"strings"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/sim"
	"redislocklab/simulations/stacktrace"
)

// checkOwner refuses a command that a process sends with the client of another one, or of an earlier run. It would
// suffer the pauses and the crash of the owner.
func (x *execution) checkOwner(ctx context.Context, owner *sim.Process) {
	sender, known := ctx.Value(processKey{}).(*process)
	switch {
	case known && sender.Process == owner:
		return
	case x.phase.Load() == running && len(x.processes) > 1:
		sender = cmp.Or(x.processOrParent(), sender) // a context can pass from one process to another
	case x.phase.Load() == closing:
		if current, found := executions.Load(stacktrace.CurrentBubble()); found && current != x {
			current.(*execution).refuse(i18n.Errorf(sharedClient, currentLine()))
		}
	}
	if sender != nil && sender.Process != owner && sender.x.phase.Load() == running {
		sender.x.refuse(i18n.Errorf(sharedClient, currentLine()))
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

// hookGuard finds commands that bypass the hook of a process, and would be no steps. A copy of a client from WithTimeout
// loses the hooks, but keeps this redis.Limiter. Newer clients also ask it before they connect for a subscription.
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
	expected := func(f stacktrace.Frame) bool {
		return strings.Contains(f.File, "/clienthook/") || strings.Contains(f.Function, "/go-redis/v9.(*PubSub).")
	}
	if !slices.ContainsFunc(stack, expected) {
		g.x.refuse(i18n.Errorf(copiedClient, sourceLine(stack)))
	}
	return nil
}

func (hookGuard) ReportResult(error) {}
