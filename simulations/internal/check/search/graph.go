// Package search finds the cheapest schedule that ends in a violation. It knows the enabled steps, the cost of a path
// and an optional key of a state, but neither Redis nor locks. The caller executes the runs: it takes paths from
// Graph.NextBatch, replays them, and reports what it has seen with Graph.Record. Start with this file; path.go defines
// the cost.
package search

import (
	"container/heap"
	"iter"
	"maps"
	"math"
	"slices"
)

// Key identifies a state. States with the same key are explored once; the zero key is equal to no other.
type Key [16]byte

// Choice is an enabled step.
type Choice struct {
	Step         string // its first letter names the process
	Multiplicity int    // how many symmetric steps it stands for, at least 1
	Faults       int    // what it adds to the first part of a path's cost

	// Deferred postpones the paths with this step by so many levels: every path at level n is executed before any at n+1.
	// That changes the order of the runs, and not which violation is the cheapest. States must have no keys then.
	Deferred int32
}

// Transition is the result of a step. S is what the caller keeps of a state, to check a replay.
type Transition[S any] struct {
	State      S
	Key        Key
	TimePassed bool     // during the step, or after it: then the next step is no context switch
	Choices    []Choice // none: the run ends without a violation
	Next       string   // the step that the run executed there; "": it ended
}

// Options configure a search.
type Options[S any] struct {
	Start       string // the steps with which every run begins
	FewestSteps bool   // the number of steps counts first
	Exhaustive  bool   // a violation ends nothing

	// Predict returns the result of a step if it is known without a run. It may be nil.
	Predict func(from S, step string) (t Transition[S], known bool)
}

// Graph is what a search has seen: states, the transitions between them, and the cheapest
// paths to each state. Its frontier has every step that is known and has not been executed.
type Graph[S any] struct {
	options   Options[S]
	nodes     map[Key]*Node[S]
	root      *Node[S]
	frontier  frontier[S]
	added     int                 // items to the frontier
	violating *path               // the cheapest path to a violation; nil: none yet, or exhaustive
	choices   map[string][]Choice // shared by all nodes that have the same

	highestLevel int32 // of all items so far
}

// Node is a state with a choice of steps.
type Node[S any] struct {
	State   S
	Choices []Choice
	edges   []edge[S] // where each choice leads
	paths   []*path   // the cheapest to this state, for each process that can execute the last step
}

// edge is where a step leads.
type edge[S any] struct {
	to         *Node[S] // nil: the run ends there
	known      bool
	timePassed bool // during the step, or after it
	violates   bool
}

func (n *Node[S]) index(step string) int {
	return slices.IndexFunc(n.Choices, func(c Choice) bool { return c.Step == step })
}

func (n *Node[S]) edge(step string) *edge[S] { return &n.edges[n.index(step)] }

// New returns a graph whose frontier has only the start.
func New[S any](o Options[S]) *Graph[S] {
	if o.Predict == nil {
		o.Predict = func(S, string) (t Transition[S], known bool) { return t, false }
	}
	start := &path{step: o.Start, fewestSteps: o.FewestSteps}
	return &Graph[S]{
		options:  o,
		nodes:    map[Key]*Node[S]{},
		frontier: frontier[S]{{path: path{parent: start, fewestSteps: o.FewestSteps}}},
		choices:  map[string][]Choice{},
	}
}

// Violation returns the cheapest known schedule that ends in a violation.
func (g *Graph[S]) Violation() (schedule string, found bool) {
	return g.violating.Schedule(), g.violating != nil
}

// States counts the states that have a key.
func (g *Graph[S]) States() int { return len(g.nodes) }

// Keys returns the keys of these states.
func (g *Graph[S]) Keys() iter.Seq[Key] { return maps.Keys(g.nodes) }

// Complete reports whether the frontier is empty.
func (g *Graph[S]) Complete() bool { return len(g.frontier) == 0 }

// NextBatch takes up to size items from the frontier that can be executed at the same time, because they have
// equally many faults and context switches. It adds steps that are predicted to the graph. The batch
// is empty when everything is known, or nothing is left that is cheaper than the violation.
func (g *Graph[S]) NextBatch(size int) (batch []Item[S]) {
	type transition struct {
		from *Node[S]
		step string
	}
	taken := map[transition]bool{}
	for len(batch) < size && len(g.frontier) > 0 {
		next := g.frontier[0]
		nothingCheaper := g.violating != nil && next.cost > g.violating.cost && next.level == g.highestLevel
		forLaterBatch := len(batch) > 0 && next.cost/secondWeight != batch[0].cost/secondWeight
		if nothingCheaper || forLaterBatch {
			return batch
		}
		heap.Pop(&g.frontier)
		if g.violating != nil && next.compare(g.violating) > 0 {
			continue
		}
		if n := next.From; n != nil {
			if n.edge(next.step).known || taken[transition{n, next.step}] {
				continue
			}
			if t, known := g.options.Predict(n.State, next.step); known {
				g.add(n, next.step, t)
				continue
			}
		}
		taken[transition{next.From, next.step}] = true
		batch = append(batch, next)
	}
	return batch
}

// Retry returns an item of a batch to the frontier.
func (g *Graph[S]) Retry(item Item[S]) { heap.Push(&g.frontier, item) }

// Record adds what the run of an item has seen. The first transition is the result of the item's last step. If the
// last one has a next step, the run has ended there, and violates says how.
func (g *Graph[S]) Record(item Item[S], transitions []Transition[S], violates bool) {
	from, step := item.From, item.step
	for _, t := range transitions {
		n := g.add(from, step, t)
		if step == "" {
			g.root = n
			g.relax(edge[S]{to: n}, *item.parent)
		}
		from, step = n, t.Next
	}
	if step != "" {
		g.connect(from, step, edge[S]{violates: violates})
	}
}

// RecordEarlyViolation adds a violation that a run has met after only a part of the item's path.
func (g *Graph[S]) RecordEarlyViolation(item Item[S], executed string) {
	p := item.parent
	for p.parent != nil && p.Schedule() != executed {
		p = p.parent
	}
	g.relax(edge[S]{violates: true}, *p)
}

// add adds a transition, and returns the state to which it leads; nil: no step is enabled there.
func (g *Graph[S]) add(from *Node[S], step string, t Transition[S]) *Node[S] {
	n := g.nodes[t.Key]
	if n == nil && len(t.Choices) > 0 {
		n = &Node[S]{State: t.State, Choices: g.intern(t.Choices), edges: make([]edge[S], len(t.Choices))}
		if t.Key != (Key{}) {
			g.nodes[t.Key] = n
		}
	}
	if step != "" {
		g.connect(from, step, edge[S]{to: n, timePassed: t.TimePassed})
	}
	return n
}

// intern returns one slice for equal choices, because very many states have the same.
func (g *Graph[S]) intern(choices []Choice) []Choice {
	var key []byte
	for _, c := range choices {
		key = append(append(key, c.Step...), byte(c.Multiplicity), byte(c.Faults), byte(c.Deferred))
	}
	if g.choices[string(key)] == nil {
		g.choices[string(key)] = choices
	}
	return g.choices[string(key)]
}

// Unexplored returns one of the steps of which it is unknown where they lead, or "". Steps without a
// fault come first. Runs that are executed at the same time have different items, and take different steps.
func (g *Graph[S]) Unexplored(t Transition[S], item Item[S]) string {
	n := g.nodes[t.Key]
	var steps []string
	faults := 0 // of these steps
	for _, c := range t.Choices {
		explored := n != nil && n.edge(c.Step).known
		otherFaults := len(steps) > 0 && c.Faults != faults
		if explored || otherFaults {
			continue
		}
		if _, known := g.options.Predict(t.State, c.Step); !known {
			steps, faults = append(steps, c.Step), c.Faults
		}
	}
	if len(steps) == 0 {
		return ""
	}
	return steps[item.seq%len(steps)]
}

// connect sets where a step leads, and extends the paths that come to it.
func (g *Graph[S]) connect(from *Node[S], step string, e edge[S]) {
	known := from.edge(step)
	if known.known {
		return
	}
	e.known = true
	*known = e
	for _, p := range slices.Clone(from.paths) {
		g.relax(e, p.extend(from.Choices[from.index(step)], from.Choices))
	}
}

// relax updates the cheapest paths with one that ends with this edge.
func (g *Graph[S]) relax(e edge[S], p path) {
	n := e.to
	if n == nil {
		if e.violates && !g.options.Exhaustive && (g.violating == nil || p.compare(g.violating) < 0) {
			g.violating = &p
		}
		return
	}
	if e.timePassed {
		p.lastProcess = 0
	}
	at := slices.IndexFunc(n.paths, func(known *path) bool { return known.lastProcess == p.lastProcess })
	switch {
	case at < 0:
		n.paths = append(n.paths, &p)
	case n.paths[at].compare(&p) <= 0:
		return
	default:
		n.paths[at] = &p
	}
	for i, c := range n.Choices {
		next := p.extend(c, n.Choices)
		if e := n.edges[i]; e.known {
			g.relax(e, next)
		} else {
			g.added++
			g.highestLevel = max(g.highestLevel, next.level)
			heap.Push(&g.frontier, Item[S]{n, g.added, next})
		}
	}
}

// CountSchedules returns how many schedules lead through the graph, with those that symmetry has saved.
func (g *Graph[S]) CountSchedules() int {
	memo := map[*Node[S]]int{nil: 1} // the end of a run
	var count func(*Node[S]) int
	count = func(from *Node[S]) int {
		if n, done := memo[from]; done {
			return n
		}
		n := 0
		for i, c := range from.Choices {
			e := from.edges[i]
			if !e.known {
				continue
			}
			m := count(e.to)
			if m > (math.MaxInt-n)/c.Multiplicity {
				n = math.MaxInt
				break
			}
			n += m * c.Multiplicity
		}
		memo[from] = n
		return n
	}
	return count(g.root)
}
