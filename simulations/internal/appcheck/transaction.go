package appcheck

import (
	"context"
	"runtime"
	"slices"
	"strings"

	"redislocklab/simulations/stacktrace"
)

// When the context of a transaction ends, database/sql waits with a mutex until the driver has returned, and a goroutine
// that waits for a mutex stops the simulated clock. So a step in such a driver returns when its context ends, as a real
// driver does, even if the process is paused or has crashed.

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
