package appcheck

import (
	"slices"
	"time"

	"redislocklab/simulations/internal/simulator/stacktrace"
)

// A sleep can end at different times after the same steps for two reasons. With a random delay, the code waits at the same
// lines for a different time, and cannot be explored. With a tie, such as a tick that coincides with a timeout, a select
// has taken another case, so the code goes on to wait at another line.
//
// A random delay with only a few values can look like a tie, if each value has its own line, or if another goroutine
// moves on between them. It is then treated as a random choice.

// wakeUp is the end of a time in which all processes slept.
type wakeUp struct {
	before fingerprint
	at     time.Duration
}

// hasRandomDelay reports whether another run has slept for a different time after the same steps, and no tie explains it.
func (e *exploration) hasRandomDelay(x *execution) (bool, error) {
	if x.failure != "" || x.history.expiries > 0 { // after an expiry, the choice of a select may show only later
		return false, nil
	}
	if e.wakeUps == nil {
		e.wakeUps = map[fingerprint][]time.Duration{}
	}
	for _, w := range x.signature.wakeUps {
		known := e.wakeUps[w.before]
		if slices.Contains(known, w.at) {
			continue
		}
		for _, at := range known {
			if jitter, err := e.isJitter(x.history.steps, w, wakeUp{w.before, at}); jitter || err != nil {
				return jitter, err
			}
			e.result.Random = true // a tie, or a delay that looks like one
		}
		e.wakeUps[w.before] = append(known, w.at)
	}
	return false, nil
}

// Ties have few outcomes, and these are seldom rare.
const (
	maxTieOutcomes = 5   // different times at which one sleep ends
	maxTieMisses   = 100 // repetitions of a sleep until a known wake-up recurs
)

// isJitter repeats a schedule to see both wake-ups again. It reports whether the code waits at the same lines just before
// them, or the sleep ends at more times than ties explain, or one wake-up is too rare for a tie. If the sleep itself
// doesn't recur, that proves nothing, because it may depend on many earlier ties.
func (e *exploration) isJitter(steps []string, a, b wakeUp) (bool, error) {
	missing, lines, outcomes := []wakeUp{a, b}, []fingerprint{}, map[wakeUp]bool{}
	for misses, sinceSleep := 0, 0; len(missing) > 0 && sinceSleep < 2*jitterProbes; sinceSleep++ {
		x, err := e.executeOnce(plan{steps: steps, noteLinesAt: missing[0].at - time.Nanosecond})
		if err != nil {
			return false, err
		}
		for _, w := range x.signature.wakeUps {
			if w.before == a.before {
				outcomes[w], misses, sinceSleep = true, misses+1, 0
			}
		}
		if slices.Contains(x.signature.wakeUps, missing[0]) {
			missing, lines, misses = missing[1:], append(lines, x.signature.waitingLines), 0
		}
		if len(outcomes) > maxTieOutcomes || misses > maxTieMisses {
			return true, nil
		}
	}
	return len(missing) == 0 && lines[0] == lines[1], nil
}

// noteWaitingLines records where the goroutines in the user's code are waiting. Their order does not count.
func (x *execution) noteWaitingLines() {
	for _, g := range x.guard.Goroutines() {
		if !slices.ContainsFunc(g.Frames, stacktrace.IsApplication) {
			continue
		}
		var stack fingerprint
		for _, frame := range g.Frames {
			stack = mix(stack, frame)
		}
		x.signature.waitingLines += stack
	}
}
