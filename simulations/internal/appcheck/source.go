package appcheck

import (
	"fmt"
	"path"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync"

	"redislocklab/simulations/internal/stall"
	"redislocklab/simulations/stacktrace"
	"redislocklab/simulations/translate"
)

const labModule = "redislocklab"

var mainModule = sync.OnceValue(func() string {
	if build, ok := debug.ReadBuildInfo(); ok && build.Main.Path != "" {
		return build.Main.Path
	}
	return "command-line-arguments"
})

// isUser reports whether a frame is in a test, in the module under test, or in the shop. The locks of the lab count
// as libraries.
func isUser(f stacktrace.Frame) bool {
	if strings.HasSuffix(f.File, "_test.go") || strings.Contains(f.File, "/simulations/shop/") {
		return true
	}
	module := mainModule()
	within := func(separator string) bool { return strings.HasPrefix(f.Function, module+separator) }
	return module != labModule && (within("/") || within(".") || within("_test.")) // an inlined closure is named after its caller
}

// isPlumbing reports whether a frame only carries a command or a wait.
func isPlumbing(f stacktrace.Frame) bool {
	return slices.ContainsFunc([]string{
		"runtime.", "internal/", "sync.", "time.", "net.", "github.com/redis/go-redis/",
		labModule + "/simulations/internal/", labModule + "/simulations/clienthook.", labModule + "/simulations/locktest.",
	}, func(prefix string) bool { return strings.HasPrefix(f.Function, prefix) })
}

// sourceLine returns the innermost line of the user, or else that of a library: "shop.go:31".
func sourceLine(stack []stacktrace.Frame) string {
	i := slices.IndexFunc(stack, isUser)
	if i < 0 {
		i = slices.IndexFunc(stack, func(f stacktrace.Frame) bool { return !isPlumbing(f) })
	}
	if i < 0 {
		return translate.Text(unknownLine)
	}
	return stack[i].String()
}

// userLineIn returns the line of the user in the first of the goroutines that has one. The goroutine of the test has
// none while it runs the processes.
func userLineIn(goroutines []stacktrace.Goroutine) string {
	for _, g := range goroutines {
		if slices.ContainsFunc(g.Frames, isUser) && !strings.Contains(g.Text, ".(*Run).Wait(") {
			return sourceLine(g.Frames)
		}
	}
	return translate.Text(unknownLine)
}

func currentLine() string {
	var callers [64]uintptr
	return sourceLine(stacktrace.Callers(callers[:runtime.Callers(2, callers[:])]))
}

// stepLine returns the line of a call of Step. If it is in a method, as in a fake database, the line
// that calls this method tells more.
func stepLine(callers []uintptr) string {
	stack := stacktrace.Callers(callers)
	i := slices.IndexFunc(stack, isUser)
	if i >= 0 && i+1 < len(stack) && isUser(stack[i+1]) && isMethod(stack[i]) {
		return stack[i+1].String()
	}
	return sourceLine(stack)
}

// isMethod distinguishes "shop.(*DB).Read" and "shop.DB.Read" from "shop.Buy" and "shop.Buy.func1".
func isMethod(f stacktrace.Frame) bool {
	parts := strings.Split(path.Base(f.Function), ".")
	return len(parts) == 3 && !strings.HasPrefix(parts[2], "func")
}

// sender returns the name of the function that has sent a command, such as "Release"; "" if it has none.
func sender(stack []stacktrace.Frame) string {
	for _, f := range stack {
		name := f.Function[strings.LastIndex(f.Function, ".")+1:]
		switch {
		case isPlumbing(f) || strings.HasPrefix(name, "Eval"): // a wrapper of the client
		case strings.Contains(f.Function, ".func"):
			return ""
		default:
			return name
		}
	}
	return ""
}

// callOfLibrary is for a command that a library sends from the calling goroutine. If the process has started this
// goroutine and is in a call of that library, it returns the user's line with this call; otherwise "".
func (p *process) callOfLibrary(command []stacktrace.Frame) string {
	startedByProcess := strings.Contains(string(debug.Stack()), fmt.Sprintf(" in goroutine %s\n", p.goroutine.Load()))
	if !startedByProcess || slices.ContainsFunc(command, isUser) {
		return ""
	}
	stack := p.stack()
	for _, f := range command {
		sameFolder := func(other stacktrace.Frame) bool { return path.Dir(other.File) == path.Dir(f.File) }
		if !isPlumbing(f) && slices.ContainsFunc(stack, sameFolder) {
			return sourceLine(stack)
		}
	}
	return ""
}

// stack returns the stack of the function of the process; nil if it has returned.
func (p *process) stack() []stacktrace.Frame {
	for _, g := range stall.Goroutines(p.x.bubbleID()) {
		if p.goroutine.Load() == goroutineIn(g.Text) {
			return g.Frames
		}
	}
	return nil
}

func currentGoroutine() string {
	var header [40]byte
	return goroutineIn(string(header[:runtime.Stack(header[:], false)]))
}

// goroutineIn returns the number in "goroutine 35 [running]:".
func goroutineIn(header string) string {
	number, _, _ := strings.Cut(strings.TrimPrefix(header, "goroutine "), " ")
	return number
}
