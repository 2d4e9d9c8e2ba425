package bubble

import (
	"slices"
	"strings"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/stacktrace"
	"redislocklab/simulations/internal/simulator/stall"
	"redislocklab/simulations/internal/support/i18n"
)

// stallProblem explains a bubble that makes no progress; nil: s is nil, or the lock is not the reason.
func stallProblem(s *stall.Stall) error {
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
func mutexProblem(all []stacktrace.Goroutine) error {
	for _, g := range all {
		at, inLock := stacktrace.InLock(g.Frames)
		if !inLock || !stall.WaitsForMutex(g) {
			continue
		}
		text := i18n.Sprintf("the lock waits for a mutex (%s), which only make judge can simulate", at)
		if slices.ContainsFunc(all, waitsForReply) {
			text = i18n.Sprintf("the lock holds a mutex during a command (%s), which only make judge can simulate", at)
		}
		return &Problem{Cause: cause.Mutex, Text: text}
	}
	return nil
}

// waitsForReply reports whether the lock has sent a command from this goroutine and waits for the reply.
func waitsForReply(g stacktrace.Goroutine) bool {
	_, inLock := stacktrace.InLock(g.Frames)
	return inLock && !stall.WaitsForMutex(g) && strings.Contains(g.Text, "\n"+stacktrace.ClientLibrary)
}

// busyProblem explains a bubble in which a goroutine of the lock has been busy for too long. computed tells whether
// this is also true of one that computes.
func busyProblem(all []stacktrace.Goroutine, computed bool) error {
	for _, g := range all {
		at, inLock := stacktrace.InLock(g.Frames)
		switch {
		case !inLock || stall.Blocked(g) || stacktrace.Passes(g.Frames, stacktrace.AwaitProgram):
		case stall.Computes(g):
			if computed {
				return fault(cause.EndlessLoop, did(i18n.Text("%s loops without end at %s"), at))
			}
		default:
			return &Problem{Cause: cause.NotSimulated, Text: i18n.Sprintf("the lock waits at %s for something that is not simulated", at)}
		}
	}
	return nil
}
