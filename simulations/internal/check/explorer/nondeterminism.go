package explorer

import (
	"slices"
	"sync/atomic"
	"testing"

	"redislocklab/simulations/internal/check/schedule"
	"redislocklab/simulations/internal/check/search"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/locks"
)

// A lock can be nondeterministic although its schedule is fixed: if several cases of a select are ready,
// Go takes any of them. An exploration notices that a path leads elsewhere than before, repeats the run
// until it leads there again, and is repeated as a whole, because it sees only one of the outcomes each
// time. All repetitions miss an outcome with probability 1/2 once in 2^repetitions.
const (
	repetitions       = 8
	enoughRepetitions = 2   // if a limit of the bounds allows no more
	maxRuns           = 200 // of one path
	retrySuffix       = schedule.RetrySuffix
)

// repeatability is what the runs of an exploration show about how they can be repeated.
type repeatability struct {
	cacheMismatch    bool        // a path did not lead to the state that was predicted
	resumedAfterEnd  bool        // a process had a step to execute after the end of its program
	stateMismatch    bool        // a path led to other states each time, with the same enabled steps: compare only these
	nondeterministic bool        // a path had to be repeated
	irreproducible   atomic.Bool // a path never led to its state again
}

const (
	randomReason = "the lock is random: the same schedule does not lead to the same run"
	countsReason = "the lock declares that it only counts its servers' replies, but it does more, or it is random"
)

// irreproducibleReason says why a lock with irreproducible runs is not judged.
func irreproducibleReason(subject locks.Subject) string {
	if subject.Counts { // then states merge that differ for a lock that does more than count
		return i18n.Text(countsReason)
	}
	return i18n.Text(randomReason)
}

// isNondeterministic tells whether a run that violates a promise does not always do so.
func isNondeterministic(t *testing.T, replayer *Replayer, bounds Bounds, schedule string) bool {
	for range 3 * repetitions {
		if report, err := replayer.report(t, bounds, schedule); err != nil || report.Verdict != verdict.Broken {
			return true
		}
	}
	return false
}

// offers tells whether these are the enabled steps, in any order.
func (x *execution) offers(choices []search.Choice) bool {
	enabled := x.enabled()
	return len(choices) == len(enabled) &&
		!slices.ContainsFunc(choices, func(c search.Choice) bool { return !slices.Contains(enabled, c.Step) })
}
