package userlock

import (
	"cmp"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"redislocklab/simulations/foreign/standin"
	"redislocklab/simulations/stacktrace"
)

// explainExit explains the output of a child process that ended before the judge finished. Either crash
// says in one sentence how the lock ended it, and where; or reason says why the lock cannot be judged.
// printed is the output before that.
func (p *program) explainExit(output string) (printed, reason, crash string) {
	output = p.lock.RealPaths(output)
	if before, after, refused := strings.Cut(output, "\n"+standin.Refused); refused {
		if printed, stack, panicked := strings.Cut(before, "\npanic: "); panicked && p.adapter != "" {
			reason, crash = p.explainPanic("panic: " + stack)
			return printed, reason, crash
		}
		reason, _, _ = strings.Cut(after, "\n")
		return before, reason, ""
	}
	if fatal := fatalLine.FindStringIndex(output); fatal != nil {
		line := strings.TrimSuffix(strings.TrimSpace(output[fatal[0]:fatal[1]]), " [recovered, repanicked]")
		reason, crash = p.explainFatal(line, output, output[fatal[1]:])
		return runnerLine.ReplaceAllString(output[:fatal[0]], ""), reason, crash
	}
	if failed := failLine.FindStringIndex(output); failed != nil {
		return output[:failed[0]], "a repeated run of the lock had a different result", ""
	}
	return output, "", "The process ended during this step. Does the lock call os.Exit or log.Fatal?"
}

// explainFatal explains a fatal line. dump has the goroutines that follow it.
func (p *program) explainFatal(line, output, dump string) (reason, crash string) {
	at, found := p.findPosition(dump)
	switch {
	case !found && subscription.MatchString(output):
		return "", "A subscription is never closed. Does every return path of the lock close it?"
	case !found:
		return "the process ended, but not in the lock: " + line, ""
	case strings.HasPrefix(at.state, "sync."):
		return "", fmt.Sprintf("The lock is blocked at %s: it waits for a mutex that another call holds.", at.inner)
	case strings.HasPrefix(line, "panic: deadlock: "):
		return "", fmt.Sprintf("A goroutine of the lock never ends. It is blocked at %s (%s).", at.inner, at.state)
	case strings.HasPrefix(line, standin.MemoryLine):
		return "", fmt.Sprintf("The lock uses more and more memory at %s.", at.inner)
	case line == standin.StuckLine:
		return "", fmt.Sprintf("The lock does not return from %s. Is there a loop without an end, or without a pause?", at.outer)
	}
	return "", fmt.Sprintf("The lock ends the process at %s:\n%s", at.inner, line)
}

var (
	fatalLine    = regexp.MustCompile(`(?m)^(panic: |fatal error: |` + standin.StuckLine + `|` + standin.MemoryLine + `).*$`)
	subscription = regexp.MustCompile(`go-redis/v9\.\(\*(PubSub|channel)\)`)
	failLine     = regexp.MustCompile(`(?m)^--- FAIL: `)
	runnerLine   = regexp.MustCompile(`(?m)^(runtime: | *--- FAIL: ).*\n`) // printed before a fatal line
)

// position is where a goroutine is in the lock's files. inner and outer are the innermost and the
// outermost call: "stage3_lua/exercise/lock.go:52, in TryLock".
type position struct {
	state        string // "select"
	inner, outer string
}

// findPosition finds the goroutine in the lock's files that explains a crash: one that runs, then one
// that waits for a mutex, then the first.
func (p *program) findPosition(dump string) (position, bool) {
	var positions []position
	for _, g := range stacktrace.Parse(dump) {
		state, _, _ := strings.Cut(g.State, "(") // without "(durable)"
		at := position{state: strings.TrimSpace(state)}
		if priority(at.state) > 0 && strings.Contains(g.Text, "/bubble/sync.(") {
			at.state = "sync.Mutex"
		}
		for _, f := range g.Frames {
			if call, ok := p.callInLock(f); ok {
				at.inner, at.outer = cmp.Or(at.inner, call), call
			}
		}
		if at.inner == "" {
			at.inner, _ = p.callInLock(g.CreatedBy)
			at.outer = at.inner
		}
		if at.inner != "" {
			positions = append(positions, at)
		}
	}
	if len(positions) == 0 {
		return position{}, false
	}
	return slices.MinFunc(positions, func(a, b position) int { return cmp.Compare(priority(a.state), priority(b.state)) }), true
}

// priority orders the states of goroutines; 0 is the most likely cause of a crash.
func priority(state string) int {
	switch {
	case strings.HasPrefix(state, "run"): // running, runnable
		return 0
	case strings.HasPrefix(state, "sync."):
		return 1
	}
	return 2
}

// callInLock describes a call in the lock's files, which it names as the user knows them.
func (p *program) callInLock(f stacktrace.Frame) (string, bool) {
	if !slices.Contains(p.Homes, filepath.Dir(f.File)) {
		return "", false
	}
	return p.describe(f), true
}

// describe names the file, the line and the function of a call.
func (p *program) describe(f stacktrace.Frame) string {
	if filepath.IsAbs(f.File) { // unless it was built with -trimpath
		f.File = p.lock.Relative(f.File)
	}
	return fmt.Sprintf("%s:%d, in %s", f.File, f.Line, shortName(f.Function))
}

// shortName shortens "redislocklab/stage3_lua/exercise.(*Lock).Lock.func1" to "Lock".
func shortName(function string) string {
	function = function[strings.LastIndex(function, "/")+1:]
	_, name, _ := strings.Cut(function, ".")
	if _, method, found := strings.Cut(name, ")."); found { // of (*Lock)
		name = method
	}
	name, _, _ = strings.Cut(name, ".func")
	return name
}
