package bubble

import (
	"fmt"
	"slices"
	"strings"

	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/internal/stall"
	"redislocklab/simulations/stacktrace"
)

// stallProblem explains a bubble that makes no progress; nil: s is nil, or the lock is not the reason.
func stallProblem(s *stall.Stall) *Problem {
	switch {
	case s == nil:
		return nil
	case s.AllBlocked:
		return mutexProblem(s.Goroutines)
	}
	return busyProblem(s.Goroutines, s.Computed)
}

// mutexProblem explains a bubble in which all goroutines are blocked. It names the line that waits
// for the mutex, because a dump does not show who holds it.
func mutexProblem(all []stacktrace.Goroutine) *Problem {
	why := "the lock waits for a mutex"
	if slices.ContainsFunc(all, waitsForReply) {
		why = "the lock holds a mutex during a command"
	}
	for _, g := range all {
		if at, inLock := lockFrame(g.Frames); inLock && stall.WaitsForMutex(g) {
			return &Problem{Cause: cause.Mutex, Text: fmt.Sprintf("%s (%s), which only make judge can simulate", why, at)}
		}
	}
	return nil
}

// waitsForReply reports whether the lock has sent a command from this goroutine and waits for the reply.
func waitsForReply(g stacktrace.Goroutine) bool {
	_, inLock := lockFrame(g.Frames)
	return inLock && !stall.WaitsForMutex(g) && strings.Contains(g.Text, "\n"+clientLibrary)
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
		case !inLock || stall.Blocked(g) || waitsForProgram(g):
		case strings.HasPrefix(g.State, "run"): // running, runnable
			if computed {
				return &Problem{Fault: true, Cause: cause.EndlessLoop, Text: fmt.Sprintf("the lock loops without end at %s", at)}
			}
		default:
			return &Problem{Cause: cause.NotSimulated, Text: fmt.Sprintf("the lock waits at %s for something that is not simulated", at)}
		}
	}
	return nil
}
