package explorer

import (
	"slices"

	"redislocklab/simulations/internal/check/search"
)

// transitionCache predicts where a step leads, if an equal transition has been executed from another
// state. This is possible for local transitions: they concern only one process and Redis, and take no
// time. The package comment says which these are, and how a wrong prediction is detected. LTSmin calls this
// local transition caching: Blom, van de Pol and Weber, "LTSmin: Distributed and Symbolic
// Reachability", CAV 2010.
type transitionCache struct {
	rules       execution // computes the choices in a predicted state; it has no world
	transitions map[digest]transition
	terminal    map[digest]bool // states without an enabled step in which nothing is wrong
}

func newTransitionCache(rules execution) transitionCache {
	return transitionCache{rules, map[digest]transition{}, map[digest]bool{}}
}

// transitionKey covers the step, and every part of the state that can influence a local transition:
// the whole state of its process, the public state of the owner, and little of the other processes.
func (s state) transitionKey(step string) digest {
	process, otherWaits := int(step[0]-'A'), false
	text := s.appendShared(append(make([]byte, 0, maxKeyText), step...))
	for i, p := range s.public {
		switch {
		case i == process:
			text = append(p.appendTo(text), s.history[i][:]...)
		case i == int(s.owner):
			text = p.appendTo(text)
		default: // for the promise that only one process is in the critical section
			text = append(text, bit(p.inside && !p.paused), bit(p.givesBack))
		}
		if i != process && p.waits {
			otherWaits = true // the oracle measures how long a lock is free for a waiter
		}
	}
	return digestOf(append(text, bit(otherWaits)))
}

// applyTransition returns the state after a local transition, given its result elsewhere: that transition has
// changed its process, the previous owner, and what is shared.
func (s state) applyTransition(step string, elsewhere state) state {
	process, owner := step[0]-'A', s.owner
	public, history := s.public, s.history
	public[process], history[process] = elsewhere.public[process], elsewhere.history[process]
	if owner >= 0 {
		public[owner] = elsewhere.public[owner]
	}
	elsewhere.public, elsewhere.history = public, history
	return elsewhere
}

// add stores an executed transition, if it is local and changed no other part of the state.
func (c transitionCache) add(from state, step string, t transition) {
	if len(t.choices) == 0 {
		c.terminal[t.key()] = true
	}
	if t.local && t.state == from.applyTransition(step, t.state) {
		t.choices = nil
		c.transitions[from.transitionKey(step)] = t
	}
}

// predict returns the transition of a step without executing it, if an equal one is known.
func (c transitionCache) predict(from state, step string) (predicted search.Transition[state], known bool) {
	exposed := func(p publicState) bool { return p.exposed }
	if step == "" || !ofProcess(step) || slices.ContainsFunc(from.public[:], exposed) {
		return predicted, false
	}
	t, known := c.transitions[from.transitionKey(step)]
	if !known {
		return predicted, false
	}
	t.state = from.applyTransition(step, t.state)
	x := c.rules
	x.view, x.lastProcess, x.expiriesUsed, x.faultsUsed = t.worldView(x.bounds.Actors), step[:1], int(t.expiriesUsed), int(t.faultsUsed)
	if x.any(blocked) && !x.any(canStep) { // time will pass
		return predicted, false
	}
	t.choices = x.choices()
	predicted = t.forSearch()
	return predicted, len(t.choices) > 0 || c.terminal[predicted.Key]
}
