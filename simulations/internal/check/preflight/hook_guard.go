package preflight

import (
	"cmp"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/simulator/bubble"
	"redislocklab/simulations/internal/simulator/stacktrace"
	"redislocklab/simulations/locks"
)

// hookGuard is a redis.Limiter that finds commands that bypass the simulation's hook. The oracle can neither see such a
// command nor inject a fault into it, so any verdict could be wrong.
type hookGuard struct {
	bypassedAt atomic.Pointer[string] // the lock's line that sent the first such command
}

// watch returns a subject that puts the guard on each client before the lock can copy it. A lock that is judged by admission
// stays unguarded, because the client that tests admission has no hook.
func (g *hookGuard) watch(subject locks.Subject) locks.Subject {
	if subject.Admission != nil {
		return subject
	}
	watched := subject
	if subject.As != nil {
		watched.As = func(process int) locks.Subject { return g.watch(subject.As(process)) }
	}
	watched.NewOn = func(clients []redis.UniversalClient, name string) locks.Locker {
		for _, client := range clients {
			if single, ok := client.(*redis.Client); ok {
				single.Options().Limiter = g
			}
		}
		return subject.Holder(clients, name)
	}
	return watched
}

// Allow lets every command through, because the lock could react to an error by exiting.
func (g *hookGuard) Allow() error {
	if g.bypassedAt.Load() != nil {
		return nil
	}
	var callers [64]uintptr
	runtime.Callers(2, callers[:])
	stack := stacktrace.Callers(callers[:])
	if !stacktrace.BypassesHooks(stack) || !slices.ContainsFunc(stack, startsHookChain) {
		return nil
	}
	if line := cmp.Or(bubble.LockLine(callers[:]), goStatement()); line != "" {
		g.bypassedAt.CompareAndSwap(nil, &line)
	}
	return nil
}

func (*hookGuard) ReportResult(error) {}

// startsHookChain reports whether go-redis passes a command to the client's first hook in this frame. A stack without such a
// frame proves nothing, because the lock's own hook may have moved the command to another goroutine.
func startsHookChain(f stacktrace.Frame) bool {
	return strings.HasPrefix(f.Function, stacktrace.ClientLibrary+"v9.(*hooksMixin).process")
}

// goStatement returns the lock's line that started the calling goroutine, or "". After "go client.Del(ctx, key)", the stack
// itself has no line of the lock.
func goStatement() string {
	for _, g := range stacktrace.Parse(string(debug.Stack())) {
		if stacktrace.OwnerOf(g.CreatedBy) == stacktrace.Lock {
			return g.CreatedBy.String()
		}
	}
	return ""
}
