package game

import (
	"fmt"
	"slices"
	"strings"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/check/schedule"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/locks"
)

// goals returns what a player can try to break on a level.
func (g *Game) goals(level int) [][]oracle.Invariant { return Goals(g.Levels[level], g.Bounds.Check) }

// Goals returns what a player can try to break on a lock. The first goal is first; nil: the promises that the lock makes.
// Each other promise is a goal of its own.
func Goals(lock locks.Subject, first []oracle.Invariant) [][]oracle.Invariant {
	if first == nil {
		first = oracle.Promises(lock)
	}
	goals := [][]oracle.Invariant{first}
	for _, promise := range oracle.Invariants() {
		if !slices.Contains(first, promise) {
			goals = append(goals, []oracle.Invariant{promise})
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
		_, err := explorer.ParseSchedule(rest)
		wasBestMove := follows && err == nil // "ArA" does not follow "A"
		if before.Verdict == verdict.Holds || wasBestMove {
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

func gameOver() string {
	return i18n.Text("This run is over. Type u to undo a move, or r to restart.") + "\n"
}

// hint returns the next hint. Each one since the last move says more: the promise that can break, then the
// process that moves next, then the move.
func (g *Game) hint(s state) string {
	win := g.shortestWin(s)
	switch {
	case g.replay(s).end() != Left:
		return gameOver()
	case g.shortestWin(s.start()).Verdict == verdict.Holds:
		return g.noWin(s)
	case win.Verdict == verdict.Holds:
		return g.hintToUndo(s)
	case win.Verdict != verdict.Broken:
		return i18n.Text("There is no hint: too many schedules are possible from here.") + "\n"
	}
	steps := schedule.Split(win.Schedule[len(s.moves):])
	next := steps[0]
	g.hints++
	switch {
	case g.hints == 1:
		return i18n.Sprintf("%s can be broken in %s. Type h for more.", win.Violation.Invariant, countMoves(len(steps))) + "\n"
	case g.hints == 2 && next == tick:
		return i18n.Text("Let time pass next. Type h for more.") + "\n"
	case g.hints == 2:
		return i18n.Sprintf("%s moves next. Type h for more.", next[:1]) + "\n"
	}
	if fault, ok := faultOf(next); ok {
		move := g.describeMove(s, strings.TrimSuffix(next, fault.Letter))
		return fmt.Sprintf("  %s  %s;\n      %s\n", strings.ToLower(next), move, i18n.Lookup(fault.Effect))
	}
	return fmt.Sprintf("  %-2s %s\n", strings.ToLower(next), g.describeMove(s, next))
}

// hintToUndo says how many moves to undo until a win is possible.
func (g *Game) hintToUndo(s state) string {
	n := 1
	for g.shortestWin(s.back(n)).Verdict == verdict.Holds {
		n++
	}
	return i18n.Sprintf("You can't win from here. Undo %s: %s", countMoves(n), strings.Repeat("u", n)) + "\n"
}

// noWin says why no win is known for the goal of a state, and which other promise can be broken.
func (g *Game) noWin(s state) string {
	search := g.shortestWin(s.start())
	if search.Verdict != verdict.Holds {
		return i18n.Text("There are too many schedules to try them all, so a win may be impossible.") + "\n"
	}
	text := i18n.Sprintf("You can't win this one: the search tried %s schedules (%s), and none of them wins.",
		drawing.Thousands(search.Schedules), g.bounds(s))
	if next := g.nextWinnable(s); next != s.goal {
		text += i18n.Sprintf(" Type p to break another promise: %s.", g.goals(s.level)[next][0])
	}
	return wrap(text)
}
