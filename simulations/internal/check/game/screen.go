package game

import (
	"slices"
	"strings"

	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/drawing"
)

const columns = 78

// wrap breaks a paragraph into lines.
func wrap(paragraph string) string { return drawing.Fill(columns, paragraph) }

// screen returns everything that the player sees in a state.
func (g *Game) screen(s state) string {
	pos, text := g.replay(s), g.header(s)
	if len(pos.Trace) > 0 {
		text += "\n" + indent(drawing.Lanes(pos.Trace, pos.processes()...))
	}
	if pos.end() == Left {
		text += "\n" + g.listMoves(s)
	} else {
		text += "\n" + g.outcome(s)
	}
	return text + "\n" + i18n.Text("h hint  u undo  r restart  p another promise  n next level  ? help  q quit") + "\n"
}

func (p position) processes() (names []string) {
	for _, a := range p.World.Actors {
		names = append(names, a.Name)
	}
	return names
}

// header returns the level, the number of moves, and the goal. Before the first move it explains the game.
func (g *Game) header(s state) string {
	pos, name, par := g.replay(s), g.Levels[s.level].Name, g.par(s)
	count := countMoves(pos.moves)
	if par > 0 {
		count = i18n.Sprintf("%s, par %d", count, par)
	}
	text := drawing.Pad(columns-drawing.Width(count), name+" ") + count + "\n"
	if pos.moves > 0 {
		return text + wrap(g.describeGoal(s))
	}
	text += "\n" + wrap(g.introduction(s))
	switch kept := g.shortestWin(state{level: s.level}); {
	case par == 0:
		text += "\n" + g.noWin(s)
	case s.goal > 0 && kept.Verdict == verdict.Holds:
		text += "\n" + wrap(i18n.Sprintf("This lock keeps its own promises in all %s schedules: %s.", drawing.Thousands(kept.Schedules), list(g.goalNames(state{level: s.level}), i18n.TextIn("names", " and "))))
	}
	return text
}

// describeGoal says which promises the player tries to break.
func (g *Game) describeGoal(s state) string {
	goal := g.goals(s.level)[s.goal]
	if len(goal) > 1 {
		return i18n.Sprintf("Break one of %s. Type ? to see what they mean.", list(g.goalNames(s), i18n.TextIn("one of", " or ")))
	}
	return i18n.Sprintf("Break %s: %s", goal[0], goal[0].Meaning())
}

// introduction explains the game and its goal.
func (g *Game) introduction(s state) string {
	goal, processes := g.goals(s.level)[s.goal], list(g.replay(s).processes(), i18n.TextIn("names", " and "))
	if len(goal) > 1 {
		return i18n.Sprintf("Processes %s share this lock, and you choose which one takes the next step. "+
			"You win when the lock breaks a promise: %s (type ? to see what they mean). Type a move's letter and press Enter.",
			processes, list(g.goalNames(s), i18n.TextIn("one of", " or ")))
	}
	return i18n.Sprintf("Processes %s share this lock, and you choose which one takes the next step. "+
		"You win when the lock breaks %s: %s Type a move's letter and press Enter.", processes, goal[0], goal[0].Meaning())
}

// outcome says how the game has ended.
func (g *Game) outcome(s state) string {
	pos := g.replay(s)
	switch pos.end() {
	case AllDone:
		return i18n.Text("All processes finished without breaking a promise. Type u to undo a move.") + "\n"
	case Stuck:
		return i18n.Text("No process can move, and no promise was broken. Type u to undo a move.") + "\n"
	case TooLong:
		return i18n.Sprintf("The run stops after %s with no promise broken. Type u to undo a move.", countMoves(pos.moves)) + "\n"
	case NotJudged:
		return pos.Report.String()
	}
	text := i18n.Sprintf("You won in %s.", countMoves(pos.moves))
	if par := g.par(s); 0 < par && par < pos.moves {
		text = i18n.Sprintf("You won in %s, but it can be done in %d.", countMoves(pos.moves), par)
	}
	if s.level+1 < len(g.Levels) {
		text += i18n.Text(" Type n for the next lock.")
	}
	return wrap(pos.Violation.String()) + i18n.Lookup(string(verdict.Broken)) + "  " + text + "\n\n" + g.describeReplay(s)
}

// describeReplay says how to repeat the run that has won.
func (g *Game) describeReplay(s state) string {
	lock, promises := g.Levels[s.level], g.goals(s.level)[s.goal]
	if g.Bounds.Check == nil && slices.Equal(promises, oracle.Promises(lock)) { // naming them makes no-orphan stricter
		promises = nil
	}
	return g.DescribeReplay(lock, s.moves, promises)
}

// help explains the commands, the bounds and the promises.
func (g *Game) help(s state) string {
	bounds := g.bounds(s)
	text := indent(strings.Join([]string{
		i18n.Text("a    A takes its next step; aab makes three moves"),
		i18n.Text("ac   A takes a step with a fault, here a crash; f lists the faults"),
		i18n.Text("t    time passes until a lease expires or a process can take a step"),
		i18n.Text("uuu  undoes three moves, even after the run is over"),
		i18n.Text("par  the smallest number of moves that wins"),
	}, "\n")) + "\n\n"
	text += wrap(i18n.Sprintf("This game allows %s. For more, start it with EXPIRIES=2, FAULTS=2 or ACTORS=3.", bounds)) + "\n"
	for _, promise := range bounds.Check {
		meaning := promise.Meaning()
		if promise == oracle.NoOrphan && oracle.ExcuseOf(g.Levels[s.level]) != oracle.NoExcuse {
			meaning = i18n.Lookup(oracle.CrashHalf)
		} else if promise == oracle.NoOrphan && bounds.OrphanExcuse != oracle.NoExcuse {
			meaning = oracle.WithoutLostReplies()
		}
		text += wrap("- " + string(promise) + i18n.TextIn("label", ": ") + meaning)
	}
	return text
}

// goalNames returns the names of the promises that the player tries to break.
func (g *Game) goalNames(s state) []string {
	return oracle.Names(g.bounds(s).Check)
}

// list joins words: "A, B and C". last is the text between the last two.
func list(words []string, last string) string {
	text, comma := "", i18n.TextIn("enumeration", ", ")
	for i, word := range words {
		switch {
		case i > 0 && i == len(words)-1:
			text += last
		case i > 0:
			text += comma
		}
		text += word
	}
	return text
}

func indent(text string) string {
	return "  " + strings.TrimSuffix(strings.ReplaceAll(text, "\n", "\n  "), "  ")
}
