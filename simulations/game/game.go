// Package game lets a player schedule the processes, and win by breaking a lock. Everything that the player
// sees follows from the moves so far. They are a schedule of package explorer, and are replayed from the
// beginning each time. Start with Play in this file. input.go has the commands of the player, position.go
// replays the moves, goal.go finds out what can be won, and hint.go, moves.go and screen.go write the text.
//
// This package is the lab's own machinery; simulations/README.md names the packages to import.
//
// PROMISES can name a promise that the lock does not make, as in "make play STAGE=3 PROMISES=exclusion".
//
// MOVES plays a game without typing, and so do moves on standard input, one in a line. The game omits the faults that are delays.
// For a lock that cannot wait, no-orphan covers lost replies only if PROMISES names it. After stage 5, the next levels are the
// locks of the articles.
package game

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"testing"

	"redislocklab/simulations/explorer"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/verdict"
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
	DescribeReplay func(subject locks.Subject, schedule string, promises []judge.Invariant) string
	// Again is used if DescribeReplay is nil. It gets the promises as text, such as " PROMISES=fenced", or "".
	//
	// Deprecated: use DescribeReplay.
	Again func(subject locks.Subject, schedule, promises string) string

	current      state
	hints        int // given since the last move
	input        *bufio.Reader
	replayers    []*explorer.Replayer     // one for each level
	replays      map[state]position       // cache of replay
	shortestWins map[state]verdict.Report // cache of shortestWin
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
	return g.Terminal && os.Getenv("TERM") != "dumb" && os.Getenv("NO_COLOR") == ""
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
