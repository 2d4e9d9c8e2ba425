package drawing

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
)

// ShortLanes is Lanes in at most that many lines. It keeps the last step, and the one that this conflicts with, even if
// they need more.
func ShortLanes(tr trace.Trace, lines int) string {
	return shortTimeline(Steps(tr), lines, nil, lanesOf(tr).draw)
}

// ShortRows is Rows in at most that many lines. It keeps the last step in any case, and then those that are decisive.
// That function can be nil.
func ShortRows(tr trace.Trace, columns, lines int, decisive func(trace.Event) bool) string {
	return shortTimeline(rowSteps(tr), lines, decisive, func(steps []Step) string { return drawRows(steps, columns) })
}

// shortTimeline draws the steps that explain most, and of equal ones the later.
func shortTimeline(steps []Step, lines int, decisive func(trace.Event) bool, draw func([]Step) string) string {
	fits := func(text string) bool { return strings.Count(text, "\n") <= lines }
	if whole := draw(steps); fits(whole) || len(steps) == 0 {
		return whole
	}
	kept, last := make([]bool, len(steps)), len(steps)-1
	kept[last] = true
	var others []int
	for i, step := range slices.Backward(steps) {
		if step.Conflict.Kind != "" {
			kept[i] = true
		}
		if step.Against > 0 {
			kept[step.Against-1] = true
		}
		if !step.repeats() {
			others = append(others, i)
		}
	}
	rank := func(i int) int {
		if decisive != nil && decisive(steps[i].Event) {
			return math.MaxInt
		}
		return weight(steps, i)
	}
	slices.SortStableFunc(others, func(a, b int) int { return cmp.Compare(rank(b), rank(a)) })
	for _, i := range others[:min(maxRows, len(others))] {
		more := slices.Clone(kept)
		more[i] = true
		if fits(draw(withGaps(steps, more))) {
			kept = more
		}
	}
	return draw(withGaps(steps, kept))
}

// weight says how much a step explains: most if it is a fault or the end of a lease. In an application, no step is
// marked as a conflict; there the damage comes from what a process has read, and from where it was overtaken.
func weight(steps []Step, i int) int {
	step := steps[i]
	switch step.Kind {
	case trace.Crashed, trace.Stopped, trace.CutOff, trace.Lost, trace.ReplyLost, trace.Delayed, trace.ReplyDelayed,
		trace.LeaseEnded, trace.KeyExpired, trace.FailedOver:
		return 3
	case trace.Stepped:
		if step.Result != "" {
			return 2
		}
		if i+1 < len(steps) && steps[i+1].Actor != step.Actor {
			return 1
		}
	}
	return 0
}

// withGaps replaces each sequence of steps that are not kept with one that counts them. A single step takes no more
// room than its gap, so it stays.
func withGaps(steps []Step, kept []bool) (short []Step) {
	for i := 0; i < len(steps); {
		omitted := slices.Index(kept[i:], true)
		if omitted > 1 {
			short = append(short, gap(steps[i:i+omitted]))
			i += omitted
		} else {
			short = append(short, steps[i])
			i++
		}
	}
	return short
}

// gap is the step that stands for omitted ones. It has the time of the first, and the owner after the last.
func gap(omitted []Step) Step {
	return Step{
		Event:  trace.Event{At: omitted[0].At, Owner: omitted[len(omitted)-1].Owner},
		Action: i18n.Sprintf("(%d more steps)", len(omitted)),
	}
}

// repeats reports whether the step stands for repetitions, and so says nothing without the steps before it.
func (s Step) repeats() bool { return s.Repeated > 0 || s.Group.Times > 0 }
