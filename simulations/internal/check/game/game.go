// Package game lets a player schedule the processes, and win by breaking a lock. Everything that the player
// sees follows from the moves so far. They are a schedule of package explorer, and are replayed from the
// beginning each time. Start with Play in this file, which also replays the moves. input.go has the commands of the
// player, goal.go finds out what can be won and gives hints, and moves.go and screen.go write the text.
//
// PROMISES can name a promise that the lock does not make, as in "make play STAGE=3 PROMISES=exclusion".
//
// MOVES plays a game without typing, and so do moves on standard input, one in a line. The game omits the faults that are delays.
// After stage 5, the next levels are the locks of the articles.
package game

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"testing"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/check/schedule"
	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/internal/ui/terminal"
	"redislocklab/simulations/locks"
)

// Game has the settings of a game. Each lock is a level.
type Game struct {
	T      *testing.T
	Levels []locks.Subject
	Bounds explorer.Bounds // Check: the promises to break first; nil: those that the lock makes

	In       io.Reader
	Out      io.Writer
	Terminal bool // In and Out are a terminal, which echoes the input

	// DescribeReplay returns some lines about how to repeat a run. promises is nil if the player has broken those
	// that the lock makes.
	DescribeReplay func(subject locks.Subject, schedule string, promises []oracle.Invariant) string
	current        state
	hints          int // given since the last move
	input          *bufio.Reader
	replayers      []*explorer.Replayer     // one for each level
	replays        map[state]position       // cache of replay
	shortestWins   map[state]verdict.Report // cache of shortestWin
}

// state has everything that the player has chosen.
type state struct {
	level int
	goal  int    // index in goals(level)
	moves string // a schedule
}

// End says how a game ended. It is also the exit status of the program.
type End int

const (
	Won       End = 0 // the lock broke a promise
	NotJudged End = 2 // the lock cannot be played
	AllDone   End = 3 // all programs have ended, and no promise was broken
	Stuck     End = 4 // no process can move
	TooLong   End = 5 // there were too many moves
	Left      End = 6 // the player left before the end
)

// Play runs the game until the player quits or the input ends.
func (g *Game) Play() End {
	g.prepare()
	if first := g.replay(g.current); first.end() != Left {
		fmt.Fprint(g.Out, first.Report.String())
		return NotJudged
	}
	if g.current == (state{}) {
		g.current = g.begin(0)
	}
	shown, answer := "", ""
	for {
		screen := g.screen(g.current)
		switch {
		case g.canClear():
			fmt.Fprint(g.Out, "\x1b[2J\x1b[H"+screen+"\n")
		case screen != shown:
			fmt.Fprint(g.Out, "\n"+screen+"\n")
		}
		shown = screen
		if answer != "" {
			fmt.Fprint(g.Out, answer+"\n")
		}
		fmt.Fprint(g.Out, "> ")
		line, err := g.readLine()
		quit := err != nil
		if !g.Terminal || quit {
			fmt.Fprint(g.Out, line+"\n")
		}
		if !quit {
			answer, quit = g.handleCommand(line)
		}
		if quit {
			return g.replay(g.current).end()
		}
	}
}

// canClear reports whether the output is a terminal that accepts control sequences.
func (g *Game) canClear() bool {
	return g.Terminal && terminal.AcceptsEscapeCodes() && os.Getenv("NO_COLOR") == ""
}

// prepare creates the reader of the input, and the caches.
func (g *Game) prepare() {
	g.input, g.replays, g.replayers = bufio.NewReader(g.In), map[state]position{}, nil
	for _, level := range g.Levels {
		g.replayers = append(g.replayers, explorer.NewReplayer(level))
	}
	if g.shortestWins == nil {
		g.shortestWins = map[state]verdict.Report{}
	}
}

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
