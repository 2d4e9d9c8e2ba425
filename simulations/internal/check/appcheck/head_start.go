package appcheck

import (
	"slices"

	"redislocklab/simulations/internal/check/search"
)

// Requests that arrive together are the most common situation in production. With three processes, however, that takes
// two preemptions at exact places, which both the search and random runs reach late. So a few runs try it directly: each
// process takes its first steps before the next one starts, and nothing else disturbs the run.

const (
	maxHeadStart    = 8    // steps of each process
	headStartsAfter = 2000 // steps of a search, so that a small one still reports its simplest failure
)

func (e *exploration) needsHeadStart() bool { return e.headStarts < maxHeadStart && e.simplest == nil }

// tryHeadStart executes the run with the next longer head start. It counts only if it fails, so it changes neither the
// search nor the random runs.
func (e *exploration) tryHeadStart() error {
	steps := e.steps
	e.headStarts++
	x, err := e.executeAndFollow(plan{route: &route{headStart: e.headStarts}})
	if err == nil && x.failure != "" {
		return e.keepFailure(x)
	}
	e.steps = steps
	return err
}

// headStartDetours returns the detour to the first process that can take a step and has not yet had its head start.
func (r *router) headStartDetours(choices []search.Choice) []detour {
	for _, p := range r.x.processes {
		i := slices.IndexFunc(choices, func(c search.Choice) bool { return c.Step == p.Name })
		if i < 0 || r.headSteps[p.Index] >= r.x.plan.route.headStart {
			continue
		}
		if r.headSteps[p.Index]++; i == 0 {
			return nil
		}
		return []detour{{r.placeOf(choices[0].Step), p.Name}}
	}
	return nil
}
