package userlock

import (
	"cmp"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/stacktrace"
	"redislocklab/simulations/internal/support/i18n"
)

// position is where a goroutine is in the lock's files.
type position struct {
	state  string             // "select"
	sends  bool               // it is inside the Redis client
	bubble int                // the number of its synctest bubble, which is higher for a later run; 0: none
	calls  []stacktrace.Frame // in the lock's files, the innermost first; never empty
}

// findPositions returns the goroutines in the lock's files. The one that most likely explains a crash comes first: one that
// runs, then one that waits for a mutex, then one of the latest run.
func (p *executable) findPositions(goroutines []stacktrace.Goroutine) (all []position) {
	for _, g := range goroutines {
		state, _, _ := strings.Cut(g.State, "(") // without "(durable)"
		at := position{state: strings.TrimSpace(state), sends: strings.Contains(g.Text, "\n"+stacktrace.ClientLibrary)}
		at.bubble, _ = strconv.Atoi(g.Bubble)
		if at.priority() > 0 && strings.Contains(g.Text, "/bubble/sync.(") {
			at.state = "sync.Mutex"
		}
		at.calls = slices.DeleteFunc(g.Frames, func(f stacktrace.Frame) bool { return !p.inLock(f) })
		if len(at.calls) == 0 && p.inLock(g.CreatedBy) {
			at.calls = []stacktrace.Frame{g.CreatedBy}
		}
		if len(at.calls) > 0 {
			all = append(all, at)
		}
	}
	slices.SortStableFunc(all, func(a, b position) int {
		return cmp.Or(cmp.Compare(a.priority(), b.priority()), cmp.Compare(b.bubble, a.bubble))
	})
	return all
}

// restoreGCHelpers puts goroutines that may be helping the garbage collector back into the latest run and marks them runnable.
// The runtime takes such a goroutine out of its bubble and may make it wait, so explainHang would overlook it or its run.
// A dump doesn't distinguish it from a busy goroutine that never was in a bubble.
func restoreGCHelpers(goroutines []stacktrace.Goroutine) {
	latest := 0
	for _, g := range goroutines {
		bubble, _ := strconv.Atoi(g.Bubble)
		latest = max(latest, bubble)
	}
	for i, g := range goroutines {
		mayBeHelping := g.State == "runnable" || g.State == "semacquire" || strings.HasPrefix(g.State, "GC assist")
		if g.Bubble == "" && mayBeHelping {
			goroutines[i].State, goroutines[i].Bubble = "runnable", strconv.Itoa(latest)
		}
	}
}

// priority orders goroutines; 0 is the most likely cause of a crash.
func (at position) priority() int {
	switch {
	case strings.HasPrefix(at.state, "run"): // running, runnable
		return 0
	case at.waitsForMutex():
		return 1
	}
	return 2
}

func (at position) waitsForMutex() bool { return strings.Contains(at.state, "Mutex") }

// isIn reports whether the goroutine is a call of the method by the judge.
func (at position) isIn(method string) bool {
	return strings.HasSuffix(at.calls[len(at.calls)-1].Function, ")."+method)
}

// isBusy includes the wait for a reply, which is where a loop of commands spends most of its time.
func (at position) isBusy() bool { return at.priority() == 0 || at.sends }

func (at position) waitsInUnlock() bool { return at.isIn("Unlock") && !at.isBusy() }

func (at position) isBackground() bool {
	return !at.isIn("TryLock") && !at.isIn("Lock") && !at.isIn("Unlock")
}

// stuckAt returns the call that most likely contains the loop or the wait of a goroutine that does not end. That is the
// outermost one, unless it is an Unlock that is stuck in a helper, or a function literal that only starts the watchdog.
func (at position) stuckAt() stacktrace.Frame {
	outer := at.calls[len(at.calls)-1]
	isLiteral := strings.Contains(outer.Function, ".func") && stacktrace.ShortName(outer.Function) != "Lock"
	if len(at.calls) > 1 && (isLiteral || at.isIn("Unlock") && !at.sends) {
		return at.calls[len(at.calls)-2]
	}
	return outer
}

// explainHang says where a process without progress is stuck. all is the result of findPositions.
func (p *executable) explainHang(all []position) findings.Exit {
	bubble := all[0].bubble
	all = slices.DeleteFunc(all, func(at position) bool { return at.bubble != bubble }) // earlier runs have left those behind

	suspect := all[max(0, slices.IndexFunc(all, position.isBusy))]
	unlock, background := slices.IndexFunc(all, position.waitsInUnlock), slices.IndexFunc(all, position.isBackground)
	if !suspect.isBusy() && unlock >= 0 && background >= 0 { // the dump has caught the watchdog between two ticks
		suspect = all[background]
	}
	if unlock >= 0 && suspect.isBackground() {
		return findings.Exit{Cause: cause.Stuck, At: p.describe(all[unlock].stuckAt()), Watchdog: p.describe(suspect.stuckAt())}
	}
	return findings.Exit{Cause: cause.Stuck, At: p.describe(suspect.stuckAt())}
}

// inLock reports whether a call is in the lock's files.
func (p *executable) inLock(f stacktrace.Frame) bool {
	return slices.Contains(p.Homes, filepath.Dir(f.File))
}

// describe names the file, the line and the function of a call, as the user knows them:
// "stage3_lua/exercise/lock.go:52, in TryLock".
func (p *executable) describe(f stacktrace.Frame) string {
	if filepath.IsAbs(f.File) { // unless it was built with -trimpath
		f.File = p.lock.Relative(f.File)
	}
	return i18n.Sprintf("%s:%d, in %s", f.File, f.Line, stacktrace.ShortName(f.Function))
}
