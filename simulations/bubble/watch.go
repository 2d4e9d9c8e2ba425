package bubble

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"redislocklab/simulations/cputime"
	"redislocklab/simulations/stacktrace"
)

// watchInterval is the real time between two checks of a bubble. Most bubbles end before the first.
const watchInterval = time.Second / 4

// maxBusy is how long a goroutine may be busy while nothing else happens: in real time, and, if it computes, also in
// CPU time, because on a busy machine it may not have run.
const maxBusy = 5 * time.Second

// watch checks a bubble from outside, because the code in a bubble does not run when not all of its
// goroutines can block.
type watch struct {
	snapshot  string
	unchanged int           // consecutive checks that found this snapshot
	cpu       time.Duration // that the process had consumed at the first of them
}

func (w *watch) check(bubble string) *Problem {
	if bubble == "" { // it has not started
		return nil
	}
	all := goroutinesOf(bubble)
	snapshot, allBlocked := "", true
	for _, g := range all {
		if blocked(g) {
			snapshot += g.Text
		} else {
			allBlocked = false
			snapshot += g.Text[:strings.Index(g.Text, "[")] // its stack changes all the time
		}
	}
	if snapshot != w.snapshot {
		*w = watch{snapshot: snapshot, cpu: cputime.Used()}
	}
	w.unchanged++
	switch {
	case w.unchanged >= 2 && allBlocked:
		return mutexProblem(all)
	case time.Duration(w.unchanged)*watchInterval >= maxBusy:
		return busyProblem(all, cputime.Used()-w.cpu >= maxBusy)
	}
	return nil
}

// blocked reports whether only another goroutine or the clock can resume this one.
func blocked(g stacktrace.Goroutine) bool {
	return strings.HasSuffix(g.State, "(durable)") || waitsForMutex(g)
}

func waitsForMutex(g stacktrace.Goroutine) bool {
	return strings.HasPrefix(g.State, "sync.Mutex") || strings.HasPrefix(g.State, "sync.RWMutex")
}

// mutexProblem explains a bubble in which all goroutines are blocked. It names the line that waits
// for the mutex, because a dump does not show who holds it.
func mutexProblem(all []stacktrace.Goroutine) *Problem {
	why := "the lock waits for a mutex"
	if slices.ContainsFunc(all, waitsForReply) {
		why = "the lock holds a mutex during a command"
	}
	for _, g := range all {
		if at, inLock := lockFrame(g.Frames); inLock && waitsForMutex(g) {
			return &Problem{Text: fmt.Sprintf("%s (%s), which only make judge can simulate", why, at)}
		}
	}
	return nil
}

// waitsForReply reports whether the lock has sent a command from this goroutine and waits for the reply.
func waitsForReply(g stacktrace.Goroutine) bool {
	_, inLock := lockFrame(g.Frames)
	return inLock && !waitsForMutex(g) && strings.Contains(g.Text, "\n"+clientLibrary)
}

// waitsForProgram reports whether the goroutine calls a lock in another language, which has its own time limits.
func waitsForProgram(g stacktrace.Goroutine) bool {
	return strings.Contains(g.Text, "\n"+labFolder+"/external.(")
}

// busyProblem explains a bubble in which a goroutine of the lock has been busy for too long. computed tells whether
// this is also true of one that computes.
func busyProblem(all []stacktrace.Goroutine, computed bool) *Problem {
	for _, g := range all {
		at, inLock := lockFrame(g.Frames)
		switch {
		case !inLock || blocked(g) || waitsForProgram(g):
		case strings.HasPrefix(g.State, "run"): // running, runnable
			if computed {
				return &Problem{Fault: true, Text: fmt.Sprintf("the lock loops without end at %s", at)}
			}
		default:
			return &Problem{Text: fmt.Sprintf("the lock waits at %s for something that is not simulated", at)}
		}
	}
	return nil
}
