package search

import (
	"cmp"
	"slices"
	"strings"
)

// path is a schedule that leads to a state. Paths share their prefixes, because there are very many.
type path struct {
	parent      *path
	step        string // at the start of an exploration, several steps
	lastProcess byte   // executed the step; 0 if time has passed since
	fewestSteps bool   // the number of steps counts first
	level       int32  // how many of its steps are deferred
	cost        cost
}

// cost compares paths: fewer faults are cheaper, then fewer context switches, then fewer steps. With
// fewestSteps, the number of steps comes first.
type cost uint64

const (
	firstWeight  cost = 1 << 40
	secondWeight cost = 1 << 20
	thirdWeight  cost = 1
)

// extend returns the path with another step. choices are those at the end of p.
func (p *path) extend(chosen Choice, choices []Choice) path {
	step := chosen.Step
	next := path{parent: p, step: step, lastProcess: step[0], fewestSteps: p.fewestSteps, level: p.level + chosen.Deferred, cost: p.cost}
	faultWeight, switchWeight, stepWeight := firstWeight, secondWeight, thirdWeight
	if p.fewestSteps {
		stepWeight, faultWeight, switchWeight = firstWeight, secondWeight, thirdWeight
	}
	next.cost += stepWeight + cost(chosen.Faults)*faultWeight
	couldContinue := func(c Choice) bool { return c.Step[0] == p.lastProcess }
	if p.lastProcess != 0 && step[0] != p.lastProcess && slices.ContainsFunc(choices, couldContinue) {
		next.cost += switchWeight
	}
	return next
}

// Schedule returns all steps of the path.
func (p *path) Schedule() string {
	var steps []string
	for ; p != nil; p = p.parent {
		steps = append(steps, p.step)
	}
	slices.Reverse(steps)
	return strings.Join(steps, "")
}

// compare orders paths by cost, and equally expensive ones by the first step that differs.
func (p *path) compare(other *path) (order int) {
	if p.cost != other.cost {
		return cmp.Compare(p.cost, other.cost)
	}
	for p != other && p != nil && other != nil {
		order = cmp.Or(strings.Compare(p.step, other.step), order)
		p, other = p.parent, other.parent
	}
	return order
}

// Item is a path whose last step has not been executed yet.
type Item[S any] struct {
	From *Node[S] // the state before that step; nil: the first run, which has no such step
	seq  int      // order of arrival
	path
}

// Prefix returns the schedule that leads to From.
func (i Item[S]) Prefix() string { return i.parent.Schedule() }

// LastStep returns the step that has not been executed; "" for the first run.
func (i Item[S]) LastStep() string { return i.step }

// Level returns how many steps of the path are deferred. Every path of a lower level has been taken before.
func (i Item[S]) Level() int { return int(i.level) }

// frontier is a heap: the cheapest path of the lowest level comes first.
type frontier[S any] []Item[S]

func (f frontier[S]) Len() int { return len(f) }
func (f frontier[S]) Less(i, j int) bool {
	return cmp.Or(cmp.Compare(f[i].level, f[j].level), cmp.Compare(f[i].cost, f[j].cost), cmp.Compare(f[i].seq, f[j].seq)) < 0
}
func (f frontier[S]) Swap(i, j int) { f[i], f[j] = f[j], f[i] }
func (f *frontier[S]) Push(x any)   { *f = append(*f, x.(Item[S])) }
func (f *frontier[S]) Pop() any {
	last := len(*f) - 1
	x := (*f)[last]
	*f = (*f)[:last]
	return x
}
