package appcheck

import (
	"cmp"
	"path"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"

	"redislocklab/simulations/internal/simulator/stacktrace"
	"redislocklab/simulations/internal/support/i18n"
)

// sourceLine returns the innermost line of the user, or else that of a library: "shop.go:31".
func sourceLine(stack []stacktrace.Frame) string {
	if own := stacktrace.OfUser(stack); len(own) > 0 {
		return own[0].String()
	}
	i := slices.IndexFunc(stack, func(f stacktrace.Frame) bool { return !stacktrace.IsPlumbing(f) && !stacktrace.IsScriptHelper(f) })
	if i < 0 {
		return i18n.Text(unknownLine)
	}
	return stack[i].String()
}

// commandLine returns the line that a timeline shows for a command. caller is the stack of the call that has started the
// command's goroutine, or nil if there is none.
func commandLine(command, caller []stacktrace.Frame) string {
	if own := append(stacktrace.OfUser(command), stacktrace.OfUser(caller)...); len(own) > 0 {
		return stacktrace.Preferred(own).String()
	}
	return sourceLine(command)
}

// userLineIn returns the line of the user in the first of the goroutines that has one. The goroutine of the test has
// none while it runs the processes.
func userLineIn(goroutines []stacktrace.Goroutine) string {
	for _, g := range goroutines {
		if runsUserCode(g) && !strings.Contains(g.Text, ".(*Run).Wait(") {
			return sourceLine(g.Frames)
		}
	}
	return i18n.Text(unknownLine)
}

func currentLine() string {
	var callers [64]uintptr
	return sourceLine(stacktrace.Callers(callers[:runtime.Callers(2, callers[:])]))
}

// stepLine returns the line of a call of Step. If it is in a method, as in a fake database, the line
// that calls this method tells more, unless WithLock calls it. A step that the lab itself takes has no line.
func stepLine(callers []uintptr) string {
	stack := stacktrace.Callers(callers)
	if !slices.ContainsFunc(stack, func(f stacktrace.Frame) bool { return stacktrace.IsApplication(f) || !stacktrace.IsPlumbing(f) }) {
		return ""
	}
	i := slices.IndexFunc(stack, stacktrace.IsApplication)
	if i >= 0 && i+1 < len(stack) && stacktrace.IsApplication(stack[i+1]) && isMethod(stack[i]) && !stacktrace.IsLockFunction(stack[i+1]) {
		return stack[i+1].String()
	}
	return sourceLine(stack)
}

// isMethod distinguishes "shop.(*DB).Read" and "shop.DB.Read" from "shop.Buy" and "shop.Buy.func1".
func isMethod(f stacktrace.Frame) bool {
	parts := strings.Split(path.Base(f.Function), ".")
	return len(parts) == 3 && !strings.HasPrefix(parts[2], "func")
}

// origins has the goroutines that a library has started during a call from the user's code, in order.
type origins []origin

type origin struct {
	process   *process // if it is nil, lineOf sets it at the goroutine's first command
	goroutine string
	function  string             // that the goroutine runs
	stack     []stacktrace.Frame // of the goroutine, when it was first seen
	call      []stacktrace.Frame // the caller's stack during that call
}

// add records the new goroutines. Their caller can be a process, or another of the user's goroutines, such as a watchdog.
func (o *origins) add(processes []*process, all []stacktrace.Goroutine) {
	byGoroutine := map[any]*process{}
	for _, p := range processes {
		byGoroutine[p.goroutine.Load()] = p
	}
	ofLibraries := slices.DeleteFunc(slices.Clone(all), runsUserCode)
	for _, caller := range all {
		if p := byGoroutine[stacktrace.GoroutineIn(caller.Text)]; p != nil {
			o.addChildren(p, caller, all)
		} else if runsUserCode(caller) {
			o.addChildren(byGoroutine[parentIn(caller.Text)], caller, ofLibraries)
		}
	}
}

// addChildren records the candidates that caller has started during its current call.
func (o *origins) addChildren(p *process, caller stacktrace.Goroutine, candidates []stacktrace.Goroutine) {
	for _, g := range candidates {
		number := stacktrace.GoroutineIn(g.Text)
		function, inCall := startedDuring(caller.Frames, g)
		if inCall && parentIn(g.Text) == stacktrace.GoroutineIn(caller.Text) && o.index(number) < 0 {
			*o = append(*o, origin{p, number, function, g.Frames, caller.Frames})
		}
	}
}

func (o origins) index(goroutine string) int {
	return slices.IndexFunc(o, func(g origin) bool { return g.goroutine == goroutine })
}

func runsUserCode(g stacktrace.Goroutine) bool { return len(stacktrace.OfUser(g.Frames)) > 0 }

// startedDuring returns the function that a goroutine runs, and reports whether a function on this stack has started it.
// After wg.Go, that is known only for a function literal, which is named after the function around it.
func startedDuring(call []stacktrace.Frame, g stacktrace.Goroutine) (function string, found bool) {
	if passed, ok := stacktrace.PassedToGroup(g); ok {
		encloses := func(f stacktrace.Frame) bool { return strings.HasPrefix(passed.Function, f.Function+".") }
		return passed.Function, slices.ContainsFunc(call, encloses)
	}
	if len(g.Frames) == 0 {
		return "", false
	}
	return g.Frames[len(g.Frames)-1].Function, hasFunction(call, g.CreatedBy.Function)
}

func hasFunction(stack []stacktrace.Frame, function string) bool {
	return slices.ContainsFunc(stack, func(f stacktrace.Frame) bool { return f.Function == function })
}

// lineOf returns the user's line for a command that a library or a helper sends from a goroutine of its own, even after the
// call has returned; "" if there is none. A step in the user's code is left to stepLine.
func (o origins) lineOf(p *process, command []stacktrace.Frame, isStep bool) string {
	byUser, i := len(stacktrace.OfUser(command)) > 0, o.index(stacktrace.CurrentGoroutine())
	if byUser && (isStep || i < 0) {
		return ""
	}
	if i >= 0 {
		o[i].process = cmp.Or(o[i].process, p)
		return commandLine(command, o[i].call)
	}
	call := o.likelyCall(p, command)
	if call == nil {
		return ""
	}
	return commandLine(command, call)
}

// likelyCall guesses which of the user's calls has caused a late or unsent command, and returns nil if it can't. A library may
// start the same function to acquire, extend and release, so a goroutine whose whole stack matches beats a later one.
func (o origins) likelyCall(p *process, command []stacktrace.Frame) []stacktrace.Frame {
	candidates := slices.DeleteFunc(slices.Clone(o), func(g origin) bool { return g.process != p || !hasFunction(command, g.function) })
	if len(candidates) == 0 {
		return p.callOfLibrary(command)
	}
	for _, g := range slices.Backward(candidates) {
		differs := func(f stacktrace.Frame) bool { return !stacktrace.IsPlumbing(f) && !hasFunction(g.stack, f.Function) }
		if !slices.ContainsFunc(command, differs) {
			return g.call
		}
	}
	return candidates[len(candidates)-1].call
}

// parentIn returns the number of the goroutine that has started the one with this stack.
func parentIn(stack string) string {
	_, parent, _ := strings.Cut(stack, " in goroutine ")
	parent, _, _ = strings.Cut(parent, "\n")
	return parent
}

// callOfLibrary is for a command that a library sends from the calling goroutine. If the process has started this
// goroutine and is in a call of that library, it returns the stack of this call; otherwise nil.
func (p *process) callOfLibrary(command []stacktrace.Frame) []stacktrace.Frame {
	if p.goroutine.Load() != parentIn(string(debug.Stack())) {
		return nil
	}
	stack := p.stack()
	for _, f := range command {
		sameFolder := func(other stacktrace.Frame) bool { return path.Dir(other.File) == path.Dir(f.File) }
		if !stacktrace.IsPlumbing(f) && slices.ContainsFunc(stack, sameFolder) {
			return stack
		}
	}
	return nil
}

// stack returns the stack of the function of the process; nil if it has returned.
func (p *process) stack() []stacktrace.Frame {
	for _, g := range p.x.guard.Goroutines() {
		if p.goroutine.Load() == stacktrace.GoroutineIn(g.Text) {
			return g.Frames
		}
	}
	return nil
}
