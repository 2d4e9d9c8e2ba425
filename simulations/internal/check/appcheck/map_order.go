package appcheck

import (
	"slices"
	"strings"
	"time"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/stacktrace"
)

// The order of a map cannot be controlled, and a small map has its usual order in seven of eight loops. So a run with a
// loop over several keys is executed many times, to see whether the order changes.
const (
	orderProbes     = 100
	orderProbeSteps = 20_000 // for all probes of a loop
	maxProbedLoops  = 8
)

// visit is a step, with its key but without its values.
type visit struct {
	process string
	callers [32]uintptr
	subject string
}

func (x *execution) visits() (all []visit) {
	for _, e := range x.recorder.trace {
		if e.Callers != nil {
			all = append(all, visit{e.Actor, *e.Callers, e.Call + keyOf(e.Command)})
		}
	}
	return all
}

// keyOf returns the first key of a command, or those of a transaction.
func keyOf(c trace.Command) (key string) {
	for _, inner := range c.Transaction {
		key += keyOf(inner) + " "
	}
	at := 0
	if strings.HasPrefix(c.Name, "eval") {
		at = 2 // after the script and the number of keys
	}
	if at < len(c.Args) {
		key += c.Args[at]
	}
	return key
}

// findMapOrder sets Result.MapOrder if the run has a new loop whose order varies.
func (e *exploration) findMapOrder(x *execution) error {
	if e.result.MapOrder != "" || len(e.loops) >= maxProbedLoops {
		return nil
	}
	visits := x.visits()
	if !e.addLoops(visits) {
		return nil
	}
	probes, end := min(orderProbes, orderProbeSteps/len(visits)), e.endOfSpareTime(time.Now())
	for n := 0; n < probes && !hasPassed(end); n++ {
		again, err := e.executeOnce(plan{steps: x.history.steps})
		if err != nil {
			return err
		}
		e.result.MapOrder = reorderedLine(visits, again.visits())
		if e.result.MapOrder != "" {
			return e.checkOwnDraws(x.history.steps) // rand.Shuffle looks the same
		}
	}
	return nil
}

// addLoops notes the stacks at which a process has visited several subjects, and reports whether one is new.
func (e *exploration) addLoops(visits []visit) (added bool) {
	first := map[visit]string{}
	for _, v := range visits {
		site := visit{process: v.process, callers: v.callers}
		subject, seen := first[site]
		if !seen {
			first[site] = v.subject
		} else if subject != v.subject && !slices.Contains(e.loops, v.callers) {
			e.loops, added = append(e.loops, v.callers), true
		}
	}
	return added
}

// reorderedLine returns the line at which the second run first differs, if it takes a later step of the first one early.
func reorderedLine(first, second []visit) string {
	for i := range min(len(first), len(second)) {
		if first[i] == second[i] {
			continue
		}
		if first[i].process == second[i].process && slices.Contains(first[i:], second[i]) {
			return sourceLine(stacktrace.Callers(second[i].callers[:]))
		}
		break
	}
	return ""
}
