package userlock

import (
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"redislocklab/simulations/stacktrace"
)

// explainPanic explains the panic of a program in Go, as explainExit does. It is the fault of the lock, unless it happens
// in the adapter, or while the program starts or creates the lock.
func (p *program) explainPanic(dump string) (reason, crash string) {
	line, _, _ := strings.Cut(dump, "\n")
	goroutines := stacktrace.Parse(dump)
	if len(goroutines) == 0 {
		return "the process ended, but not in the lock: " + line, ""
	}
	g := goroutines[0]
	calls := func(method string) bool {
		return slices.ContainsFunc(g.Frames, func(f stacktrace.Frame) bool { return f.Function == "main.(*labHolder)."+method })
	}
	inUse := g.CreatedBy.File != "" || calls("answer") && !calls("create")
	frames := slices.DeleteFunc(slices.Clone(g.Frames), func(f stacktrace.Frame) bool {
		return f.Function == "panic" || strings.HasPrefix(f.Function, "runtime.") || strings.HasSuffix(f.File, "_lab_runner.go")
	})
	ofLock := slices.DeleteFunc(slices.Clone(frames), func(f stacktrace.Frame) bool {
		return path.Base(f.File) == filepath.Base(p.named.Program)
	})
	switch {
	case inUse && len(ofLock) > 0:
		home := path.Dir(ofLock[len(ofLock)-1].File) // of the package that the adapter calls
		inner := slices.IndexFunc(ofLock, func(f stacktrace.Frame) bool { return path.Dir(f.File) == home })
		return "", fmt.Sprintf("The lock ends the process at %s:\n%s", p.describe(ofLock[inner]), line)
	case len(frames) > 0:
		return fmt.Sprintf("the adapter fails at %s: %s", p.describe(frames[0]), line), ""
	}
	return "the process ended, but not in the lock: " + line, ""
}
