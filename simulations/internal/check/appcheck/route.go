package appcheck

import (
	"math/rand/v2"
	"slices"
	"strings"

	"redislocklab/simulations/internal/check/schedule"
	"redislocklab/simulations/internal/check/search"
	"redislocklab/simulations/internal/simulator/faultsim"
)

// A schedule loses its meaning when one of its steps is removed, because all later letters then refer to other steps.
// So a random run is described by its detours: the places at which it has not taken the first choice. Any of these can
// be removed, and the others still happen at the same places in the code.

// route says which detours a run takes: random ones if seed is not 0, those for a head start, or else those in the list.
type route struct {
	seed        int
	odds        int // one in so many steps has a random detour
	headStart   int // the steps that each process takes before the next one starts
	detours     []detour
	cheaperThan int // limits router.cost of a random run; 0: only the bounds do
}

// detour is a preemption, a pause, a fault or a variant.
type detour struct {
	at   place  // what would have happened next
	step string // what happens instead
}

// place is the nth time that a process takes a certain step.
type place struct {
	name string
	nth  int
}

// randomRoute returns the route of the nth random run, given the number of steps in a run without detours. The runs
// take turns with frequent detours and with rare ones, because frequent ones use up the faults before the late steps.
func randomRoute(n, length int) *route {
	odds := []int{3, 6, 12, 24, length / 2, length}
	return &route{seed: n, odds: max(2, odds[n%len(odds)])}
}

// router picks the steps of a run that has a route.
type router struct {
	x      *execution
	random *rand.Rand // nil: the route has a list of detours
	ahead  []detour   // those of the list that have not been taken
	taken  []detour
	visits map[string]int // by the name of a place
	cost   int            // of the faults and pauses so far
	last   place          // of the latest step

	headSteps [faultsim.MaxProcesses]int // that each process has taken of its head start
}

func newRouter(x *execution, r route) router {
	router := router{x: x, ahead: slices.Clone(r.detours), visits: map[string]int{}}
	if r.seed != 0 {
		router.random = rand.New(rand.NewPCG(uint64(r.seed), 0))
	}
	return router
}

// pick returns the next step. It keeps plan.steps at the steps up to the last detour, from which a replay continues alone.
func (r *router) pick(choices []search.Choice) string {
	indexOf := func(step string) int {
		return slices.IndexFunc(choices, func(c search.Choice) bool { return c.Step == step })
	}
	step := choices[0].Step
	if r.random != nil {
		r.ahead = r.drawDetours(choices)
	} else if r.x.plan.route.headStart > 0 {
		r.ahead = r.headStartDetours(choices)
	}
	for {
		at := r.placeOf(step)
		i := slices.IndexFunc(r.ahead, func(d detour) bool { return d.at == at && indexOf(d.step) >= 0 })
		if i < 0 {
			r.visits[at.name]++
			r.last = at
			r.cost += choices[indexOf(step)].Faults
			return step
		}
		step = r.ahead[i].step
		r.taken, r.ahead = append(r.taken, r.ahead[i]), slices.Delete(r.ahead, i, i+1)
		r.x.plan.steps = append(slices.Clone(r.x.history.steps), step)
	}
}

// drawDetours returns the detours that lead to a random choice. A fault of another process needs two, the switch to
// that process and the fault, so that each can be removed alone.
func (r *router) drawDetours(choices []search.Choice) []detour {
	if r.random.IntN(r.x.plan.route.odds) != 0 {
		return nil
	}
	others := slices.DeleteFunc(slices.Clone(choices[1:]), func(c search.Choice) bool { return r.stopsInVain(c) || r.costsTooMuch(c) })
	if len(others) == 0 {
		return nil
	}
	first, step := choices[0].Step, others[r.random.IntN(len(others))].Step
	if p, nth := r.x.processOfStep(step); p != nil {
		if plain := schedule.Step(p.Name, nth); plain != first && plain != step {
			return []detour{{r.placeOf(first), plain}, {r.placeOf(plain), step}}
		}
	}
	return []detour{{r.placeOf(first), step}}
}

func (r *router) costsTooMuch(c search.Choice) bool {
	limit := r.x.plan.route.cheaperThan
	return limit > 0 && r.cost+c.Faults >= limit
}

// stopsInVain reports whether a choice stops before a SUBSCRIBE at a place where no run has had one.
func (r *router) stopsInVain(c search.Choice) bool {
	return strings.HasSuffix(c.Step, schedule.BeforeSubscribe) && !r.x.knowledge.has(fact{kind: subscribesAt, place: r.placeOf(c.Step)})
}

func (r *router) placeOf(step string) place {
	name := step[:1]
	if p, nth := r.x.processOfStep(step); p != nil && !p.Paused() {
		name += pollName(p.SchedulableSteps()[nth])
	}
	return place{name, r.visits[name]}
}
