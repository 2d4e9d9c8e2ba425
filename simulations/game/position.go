package game

import (
	"slices"
	"strings"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/explorer"
	"redislocklab/simulations/internal/faults"
	"redislocklab/simulations/internal/schedule"
	"redislocklab/simulations/trace"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/world"
)

// position is the result of some moves.
type position struct {
	explorer.Position
	moves int // number of moves
}

// maxMoves is enough for every lock of the lab, and keeps a schedule short enough for a URL.
const maxMoves = 60

// tick is the step that lets time pass.
const tick = "t"

// start returns the state before the first move.
func (s state) start() state {
	s.moves = ""
	return s
}

// then returns the state after one more move.
func (s state) then(step string) state {
	s.moves += step
	return s
}

// back returns the state before the last n moves.
func (s state) back(n int) state {
	steps := schedule.Split(s.moves)
	s.moves = strings.Join(steps[:len(steps)-n], "")
	return s
}

// maxReplays limits how often the moves of a nondeterministic lock are replayed.
const maxReplays = 100

// replay executes the moves from the beginning. A nondeterministic lock is replayed until the trace
// continues that of the previous state, so that a move never changes what the player has already seen.
func (g *Game) replay(s state) position {
	if known, ok := g.replays[s]; ok {
		return known
	}
	var before trace.Trace
	if s.moves != "" {
		before = g.replay(s.back(1)).Trace
	}
	pos := position{moves: len(schedule.Split(s.moves))}
	for range maxReplays {
		result, err := g.replayers[s.level].Position(g.T, g.bounds(s), s.moves)
		if err != nil {
			result.Verdict, result.Reason = verdict.NotJudged, err.Error()
		}
		pos.Position = result
		if err == nil && hasPrefix(result.Trace, before) {
			break
		}
	}
	g.replays[s] = pos
	return pos
}

// hasPrefix reports whether a trace begins with the events of another one.
func hasPrefix(tr, prefix trace.Trace) bool {
	same := func(a, b trace.Event) bool {
		return a.At == b.At && a.Actor == b.Actor && a.Owner == b.Owner && drawing.Words(a) == drawing.Words(b)
	}
	return len(tr) >= len(prefix) && slices.EqualFunc(tr[:len(prefix)], prefix, same)
}

// bounds returns the bounds of the game, with the goal of a state.
func (g *Game) bounds(s state) explorer.Bounds {
	bounds := g.Bounds
	bounds.OnlyFaults = faults.Immediate.Letters()
	bounds.Check = g.goals(s.level)[s.goal]
	return bounds
}

// end returns how the game has ended, or Left if more moves are possible.
func (p position) end() End {
	switch {
	case p.Verdict == verdict.Broken:
		return Won
	case p.Verdict == verdict.NotJudged:
		return NotJudged
	case len(p.Steps) > 0 && p.moves >= maxMoves:
		return TooLong
	case len(p.Steps) > 0:
		return Left
	case slices.ContainsFunc(p.World.Actors, world.ProcessView.Ended):
		return AllDone
	}
	return Stuck
}

// stepsWithoutFault returns the possible steps without a fault, in alphabetical order.
func (p position) stepsWithoutFault() []string {
	return slices.DeleteFunc(slices.Sorted(slices.Values(p.Steps)), schedule.HasFault)
}
