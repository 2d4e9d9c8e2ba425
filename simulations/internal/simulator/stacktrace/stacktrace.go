// Package stacktrace parses the goroutine stacks that the Go runtime prints: Parse for the text of
// a crash or a dump, Dump for the goroutines of this process, Callers for program counters.
//
// owner.go says whose code a frame is: that of a lock, of an application, of the lab or of a library.
package stacktrace

import (
	"fmt"
	"path"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
)

// Goroutine is one goroutine of a dump.
type Goroutine struct {
	Text      string  // as the runtime printed it
	State     string  // "chan receive (durable)"
	Bubble    string  // the number of its synctest bubble; "" outside of bubbles
	Frames    []Frame // the innermost call first
	CreatedBy Frame   // the go statement; zero if the dump does not have it
}

// Frame is a call on a stack.
type Frame struct {
	Function string // "redislocklab/stage3_lua.(*Lock).TryLock"
	File     string
	Line     int
}

// String is the short form "lock.go:35".
func (f Frame) String() string { return fmt.Sprintf("%s:%d", path.Base(f.File), f.Line) }

// lastDumpSize lets Dump start with a buffer that is large enough. The runtime
// formats every stack even if the buffer is too small, so each retry is slow.
var lastDumpSize atomic.Int64

// Dump returns the stacks of all goroutines. This stops the whole process for a moment.
func Dump() string {
	dump := make([]byte, lastDumpSize.Load()+1<<16)
	n := runtime.Stack(dump, true)
	for n == len(dump) {
		dump = make([]byte, 2*len(dump))
		n = runtime.Stack(dump, true)
	}
	lastDumpSize.Store(int64(n))
	return string(dump[:n])
}

// Parse finds the goroutines in the output of a process. It skips all other text.
func Parse(output string) (all []Goroutine) {
	for paragraph := range strings.SplitSeq(output, "\n\n") {
		for !strings.HasPrefix(paragraph, "goroutine ") { // other text may precede the header
			_, rest, found := strings.Cut(paragraph, "\n")
			if !found {
				break
			}
			paragraph = rest
		}
		if g, ok := parseGoroutine(strings.TrimSpace(paragraph)); ok {
			all = append(all, g)
		}
	}
	return all
}

func parseGoroutine(text string) (g Goroutine, ok bool) {
	lines := strings.Split(text, "\n")
	_, state, found := strings.Cut(lines[0], "[")
	end := strings.IndexAny(state, ",]")
	if !strings.HasPrefix(text, "goroutine ") || !found || end < 0 {
		return g, false
	}
	g.Text, g.State, g.Bubble = text, state[:end], bubbleIn(lines[0])
	for i := 1; i+1 < len(lines); i++ { // a frame has two lines: the function, and the file
		position, isFile := strings.CutPrefix(lines[i+1], "\t")
		if !isFile {
			continue
		}
		position, _, _ = strings.Cut(position, " +0x")
		colon := strings.LastIndex(position, ":")
		if colon < 0 {
			continue
		}
		f := Frame{File: position[:colon]}
		f.Line, _ = strconv.Atoi(position[colon+1:])
		if creator, ok := strings.CutPrefix(lines[i], "created by "); ok {
			f.Function, _, _ = strings.Cut(creator, " in goroutine ")
			g.CreatedBy = f
		} else {
			f.Function = withoutArguments(lines[i])
			g.Frames = append(g.Frames, f)
		}
		i++
	}
	return g, true
}

// withoutArguments shortens "setnx.(*Lock).Unlock(0xc000012345, ...)".
func withoutArguments(call string) string {
	if arguments := strings.LastIndex(call, "("); arguments > 0 && strings.HasSuffix(call, ")") {
		return call[:arguments]
	}
	return call
}

// CurrentBubble returns the number of the calling goroutine's synctest bubble, or "".
func CurrentBubble() string {
	var text [128]byte
	header, _, _ := strings.Cut(string(text[:runtime.Stack(text[:], false)]), "\n")
	return bubbleIn(header)
}

// bubbleIn finds the number in "goroutine 35 [running, synctest bubble 3]:".
func bubbleIn(header string) string {
	_, number, _ := strings.Cut(header, ", synctest bubble ")
	return number[:len(number)-len(strings.TrimLeft(number, "0123456789"))]
}

// Callers resolves what runtime.Callers has stored. Zeros may follow.
func Callers(pcs []uintptr) (stack []Frame) {
	if end := slices.Index(pcs, 0); end >= 0 {
		pcs = pcs[:end]
	}
	for frames, more := runtime.CallersFrames(pcs), len(pcs) > 0; more; {
		var f runtime.Frame
		f, more = frames.Next()
		stack = append(stack, Frame{f.Function, f.File, f.Line})
	}
	return stack
}
