package game

import (
	"fmt"
	"strings"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/schedule"
	"redislocklab/simulations/verdict"
)

func gameOver() string { return i18n.Text("This run has ended. u undoes a move, r restarts.") + "\n" }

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
	return i18n.Sprintf("This cannot be won from here. Undo %s: %s", countMoves(n), strings.Repeat("u", n)) + "\n"
}

// noWin says why no win is known for the goal of a state, and which other promise can be broken.
func (g *Game) noWin(s state) string {
	search := g.shortestWin(s.start())
	if search.Verdict != verdict.Holds {
		return i18n.Text("There are too many schedules to try them all, so a win may be impossible.") + "\n"
	}
	text := i18n.Sprintf("This cannot be won: the search tried %s schedules (%s), and none of them wins.",
		drawing.Thousands(search.Schedules), g.bounds(s))
	if next := g.nextWinnable(s); next != s.goal {
		text += i18n.Sprintf(" Type p to break another promise: %s.", g.goals(s.level)[next][0])
	}
	return wrap(text)
}
