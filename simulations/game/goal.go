package game

import (
	"fmt"
	"slices"
	"strings"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/explorer"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/schedule"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/verdict"
)

// goals returns what a player can try to break on a level.
func (g *Game) goals(level int) [][]judge.Invariant { return Goals(g.Levels[level], g.Bounds.Check) }

// Goals returns what a player can try to break on a lock. The first goal is first; nil: the promises that the lock makes.
// Each other promise is a goal of its own.
func Goals(lock locks.Subject, first []judge.Invariant) [][]judge.Invariant {
	if first == nil {
		first = judge.Promises(lock)
	}
	goals := [][]judge.Invariant{first}
	for _, promise := range judge.Invariants() {
		if !slices.Contains(first, promise) {
			goals = append(goals, []judge.Invariant{promise})
		}
	}
	return goals
}

// begin returns the start of a level. Its goal can be won, if there is such a goal and the player has not chosen one.
func (g *Game) begin(level int) state {
	s := state{level: level}
	if g.Bounds.Check == nil && g.shortestWin(s).Verdict == verdict.Holds {
		s.goal = g.nextWinnable(s)
	}
	return s
}

// nextWinnable returns the next goal that can be won, or may be: it skips those that are known to hold. If there is no
// other, it returns that of s.
func (g *Game) nextWinnable(s state) int {
	goals := len(g.goals(s.level))
	next := state{level: s.level, goal: (s.goal + 1) % goals}
	for next.goal != s.goal && g.shortestWin(next).Verdict == verdict.Holds {
		next.goal = (next.goal + 1) % goals
	}
	return next.goal
}

// maxStates limits a search, because a lock that polls has infinitely many states.
const maxStates = 10_000

// shortestWin searches for the fewest moves with which the player wins from a state. The schedule of the
// report includes the moves of the state. The verdict is Holds if no win is possible within the bounds, and
// Stopped if the search reached maxStates.
func (g *Game) shortestWin(s state) verdict.Report {
	if known, ok := g.shortestWins[s]; ok {
		return known
	}
	if s.moves != "" { // if the last move was the best one, or no win was possible before it, nothing changes
		before := g.shortestWin(s.back(1))
		rest, follows := strings.CutPrefix(before.Schedule, s.moves)
		if _, err := explorer.ParseSchedule(rest); before.Verdict == verdict.Holds || follows && err == nil { // "ArA" does not follow "A"
			return before
		}
	}
	found := explorer.ExploreFewestSteps(g.T, g.Levels[s.level], g.bounds(s), s.moves, func(progress verdict.Report) bool {
		if g.canClear() {
			fmt.Fprint(g.Out, "\r\x1b[K"+i18n.Sprintf("Searching for a win: %s schedules tried …", drawing.Thousands(progress.Schedules)))
		}
		return progress.States < maxStates
	})
	if g.canClear() {
		fmt.Fprint(g.Out, "\r\x1b[K")
	}
	found.Schedule = strings.TrimSuffix(found.Schedule, "+")
	g.shortestWins[s] = found
	return found
}

// par returns the fewest moves with which the player wins from the start; 0: no win is known.
func (g *Game) par(s state) int {
	if win := g.shortestWin(s.start()); win.Verdict == verdict.Broken {
		return len(schedule.Split(win.Schedule))
	}
	return 0
}
