package locktest

import (
	"slices"
	"strings"
	"time"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/internal/appcheck"
	"redislocklab/simulations/internal/faults"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/trace"
)

// These say what a failing run needs, so that the reader can decide whether it can happen in production.
const (
	needsNothing  = "a run fails without a pause or a fault:"
	needsEvents   = "a run fails if %s"
	isPaused      = "%s is paused for %s"
	repeated      = "%s %d times"
	excludesPause = "locktest.MaxPause(%s) excludes such a pause"
	excludesKind  = "locktest.Faults without %s excludes this run"
	excludesAll   = "locktest.Faults(0) excludes this run"
)

// describeNeeds returns the first lines of a failure: the pauses and faults of the run, and the options that exclude them.
func describeNeeds(result appcheck.Result, bounds appcheck.Bounds) string {
	var needs, options []string
	var longest time.Duration
	for _, pause := range notablePauses(result.Pauses) {
		needs = append(needs, i18n.Sprintf(isPaused, pause.Process, trace.Seconds(pause.Length)))
		longest = max(longest, pause.Length)
	}
	if longest > 0 {
		options = append(options, i18n.Sprintf(excludesPause, shorterPause(longest)))
	}
	for _, id := range result.Faults {
		needs = append(needs, i18n.Lookup(faults.Of(id).Clause))
		kind := faults.Of(id).Kind
		option := i18n.Sprintf(excludesKind, kind.Option)
		if bounds.Kinds == kind.Bit { // without any kind, Faults would try the default ones
			option = i18n.Text(excludesAll)
		}
		if !slices.Contains(options, option) {
			options = append(options, option)
		}
	}
	if len(needs) == 0 {
		return i18n.Text(needsNothing) + "\n"
	}
	text := drawing.Fill(logColumns, i18n.Sprintf(needsEvents, enumerate(needs)))
	for _, option := range options {
		text += "(" + option + ")\n"
	}
	return text
}

// notablePauses omits the processes that only start later, which is normal, unless the run has no other pause.
func notablePauses(all []appcheck.Pause) []appcheck.Pause {
	midway := slices.DeleteFunc(slices.Clone(all), func(p appcheck.Pause) bool { return p.AtStart })
	if len(midway) == 0 {
		return all
	}
	return midway
}

// enumerate joins clauses, and names each of them once.
func enumerate(clauses []string) string {
	counts := map[string]int{}
	var different []string
	for _, clause := range clauses {
		if counts[clause] == 0 {
			different = append(different, clause)
		}
		counts[clause]++
	}
	for i, clause := range different {
		if counts[clause] > 1 {
			different[i] = i18n.Sprintf(repeated, clause, counts[clause])
		}
	}
	return strings.Join(different, i18n.TextIn("needs", " and "))
}

// shorterPause returns the Go expression of a round duration that is clearly shorter than a pause.
func shorterPause(pause time.Duration) string {
	for _, round := range []struct {
		length time.Duration
		code   string
	}{
		{time.Hour, "time.Hour"},
		{time.Minute, "time.Minute"},
		{time.Second, "time.Second"},
		{100 * time.Millisecond, "100*time.Millisecond"},
		{time.Millisecond, "time.Millisecond"},
	} {
		if 2*round.length <= pause {
			return round.code
		}
	}
	return "0"
}
