package game

import (
	"fmt"
	"slices"
	"strings"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/translate"
	"redislocklab/simulations/verdict"
)

const columns = 78

// wrap breaks a paragraph into lines, in the language of the output.
func wrap(paragraph string) string { return drawing.Fill(columns, translate.Lines(paragraph)) }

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
	return text + "\nh hint  u undo  r restart  p another promise  n next level  ? help  q quit\n"
}

func (p position) processes() (names []string) {
	for _, a := range p.World.Actors {
		names = append(names, a.Name)
	}
	return names
}

// header returns the level, the number of moves, and the goal. Before the first move it explains the game.
func (g *Game) header(s state) string {
	pos, name, goal, par := g.replay(s), g.Levels[s.level].Name, g.goals(s.level)[s.goal], g.par(s)
	count := countMoves(pos.moves)
	if par > 0 {
		count += fmt.Sprintf(", par %d", par)
	}
	count = translate.Text(count)
	text := drawing.Pad(columns-drawing.Width(count), name+" ") + count + "\n"
	promise := string(goal[0]) + ": " + translate.Text(goal[0].Meaning())
	if len(goal) > 1 {
		promise = "one of " + list(g.goalNames(s), "or") + "; ? explains them."
	}
	if pos.moves > 0 {
		return text + wrap("Break "+promise)
	}
	text += "\n" + wrap(fmt.Sprintf("The processes %s use this lock. You choose which of them takes the next step, and you win "+
		"when the lock breaks %s Type the letter of a move, then Enter.", list(pos.processes(), "and"), promise))
	switch kept := g.shortestWin(state{level: s.level}); {
	case par == 0:
		text += "\n" + g.noWin(s)
	case s.goal > 0 && kept.Verdict == verdict.Holds:
		text += "\n" + wrap(fmt.Sprintf("This lock keeps its own promises in all %s schedules: %s.", drawing.Thousands(kept.Schedules), list(g.goalNames(state{level: s.level}), "and")))
	}
	return text
}

// outcome says how the game has ended.
func (g *Game) outcome(s state) string {
	pos := g.replay(s)
	switch pos.end() {
	case AllDone:
		return "All processes have finished, and no promise was broken. u undoes a move.\n"
	case Stuck:
		return "No process can move, and no promise was broken. u undoes a move.\n"
	case TooLong:
		return fmt.Sprintf("The run ends after %s, and no promise was broken. u undoes a move.\n", countMoves(pos.moves))
	case NotJudged:
		return pos.Report.String()
	}
	text := wrap(pos.Violation.String()) + "BROKEN  You have won in " + countMoves(pos.moves)
	if par := g.par(s); 0 < par && par < pos.moves {
		text += fmt.Sprintf("; %d are enough", par)
	}
	text += "."
	if s.level+1 < len(g.Levels) {
		text += " n starts the next lock."
	}
	return text + "\n\n" + g.describeReplay(s)
}

// describeReplay says how to repeat the run that has won.
func (g *Game) describeReplay(s state) string {
	lock, promises := g.Levels[s.level], g.goals(s.level)[s.goal]
	if slices.Equal(promises, judge.Promises(lock)) {
		promises = nil
	}
	if g.DescribeReplay != nil {
		return g.DescribeReplay(lock, s.moves, promises)
	}
	text := ""
	if promises != nil {
		text = " PROMISES=" + strings.ReplaceAll(strings.Trim(fmt.Sprint(promises), "[]"), " ", ",")
	}
	return g.Again(lock, s.moves, text)
}

// help explains the commands, the bounds and the promises.
func (g *Game) help(s state) string {
	bounds := g.bounds(s)
	text := `  a    A takes its next step; aab makes three moves
  ac   a step of A with a fault: it crashes; f lists the faults
  t    time passes until a lease ends, or until a process can take a step
  uuu  undoes three moves, also after the end
  par  the smallest number of moves that wins

`
	text += wrap(fmt.Sprintf("This game allows %s. For more, start it with EXPIRIES=2, FAULTS=2 or ACTORS=3.", bounds)) + "\n"
	for _, promise := range bounds.Check {
		meaning := promise.Meaning()
		if promise == judge.NoOrphan && g.onlyCrashes(s) {
			meaning = judge.CrashHalf
		}
		text += wrap("- " + string(promise) + ": " + translate.Text(meaning))
	}
	return text
}

// onlyCrashes reports whether only the first half of no-orphan counts in a state.
func (g *Game) onlyCrashes(s state) bool {
	return judge.OnlyCrashes(g.Levels[s.level], g.bounds(s).Check)
}

// goalNames returns the names of the promises that the player tries to break.
func (g *Game) goalNames(s state) []string {
	return judge.Names(g.bounds(s).Check, false)
}

// list joins words in the language of the output: "A, B and C". conjunction is the English word between the last two.
func list(words []string, conjunction string) string {
	text, comma, last := "", ", ", " "+conjunction+" "
	if translate.Chinese() {
		comma, last = "、", " 和 "
	}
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
