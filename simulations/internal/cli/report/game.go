package report

import (
	"slices"
	"strings"
	"testing"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/check/game"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/locks"
)

// Game is a lock that the reader can break in the browser. game.js plays it.
type Game struct {
	Lock    string      `json:"lock"`
	Promise string      `json:"promise"` // to break, with its meaning
	Kept    string      `json:"kept"`    // says that the lock keeps its own promises; "" if it breaks one
	Command string      `json:"command"` // that repeats a run, with exampleSchedule
	States  []gameState `json:"states"`
}

// gameState has the moves that are possible, or the violation with which the player wins.
type gameState struct {
	Moves  []gameMove `json:"moves,omitempty"`
	Broken string     `json:"broken,omitempty"`
}

type gameMove struct {
	Step   string      `json:"step"` // as in a schedule
	Next   int         `json:"next"` // the index of a state
	Takes  float64     `json:"takes,omitempty"`
	Does   string      `json:"does"` // in a few words
	Events []gameEvent `json:"events,omitempty"`
}

// gameEvent is a line of the timeline. At is in seconds since the move.
type gameEvent struct {
	At      float64 `json:"at,omitempty"`
	Process string  `json:"process,omitempty"`
	Text    string  `json:"text"`
	Owner   string  `json:"owner,omitempty"`
	Source  string  `json:"source,omitempty"`
}

const exampleSchedule = "AB"

// Games returns a game for each stage: two processes, and one lease that can end early.
func Games(t *testing.T) (all []Game) {
	for _, lock := range simulations.Stages() {
		promise := promiseToBreak(t, lock)
		g := Game{
			Lock: lock.Name, Promise: string(promise) + ": " + promise.Meaning(),
			Command: commands.Make("replay", commands.Stage(lock.Name), exampleSchedule, "", string(promise)),
		}
		if own := oracle.Promises(lock); !slices.Contains(own, promise) {
			g.Kept = i18n.Sprintf("This lock never made that promise. It keeps its own in every interleaving of this game: %s.",
				strings.Join(oracle.Names(own), ", "))
		}
		for _, state := range explorer.StateGraph(t, lock, explorer.Bounds{Check: []oracle.Invariant{promise}}) {
			next := gameState{}
			if state.Violation != nil {
				next.Broken = state.Violation.String()
			}
			for _, step := range state.Steps {
				next.Moves = append(next.Moves, moveOf(step))
			}
			g.States = append(g.States, next)
		}
		all = append(all, g)
	}
	return all
}

// promiseToBreak returns the first promise that some interleaving breaks. Those that the lock makes come first.
func promiseToBreak(t *testing.T, lock locks.Subject) oracle.Invariant {
	for _, promise := range slices.Concat(game.Goals(lock, nil)...) {
		if explorer.Explore(t, lock, explorer.Bounds{Check: []oracle.Invariant{promise}}).Verdict == verdict.Broken {
			return promise
		}
	}
	t.Fatalf("no interleaving breaks %s", lock.Name)
	return ""
}

func moveOf(step explorer.GraphStep) gameMove {
	m := gameMove{Step: step.Step, Next: step.Next, Takes: step.Takes.Seconds(), Does: game.Describe(step.Step, step.Events, step.Takes)}
	for _, e := range step.Events {
		event := gameEvent{At: e.At.Seconds(), Process: e.Actor, Text: wordsOf(e), Owner: e.Owner, Source: e.Source}
		m.Events = append(m.Events, event)
	}
	return m
}

func wordsOf(e trace.Event) string {
	if e.Kind == trace.LeaseEnded {
		return i18n.Text("lease expires")
	}
	e.Against = 0 // the other event is not in this trace
	step := drawing.Steps(trace.Trace{e})[0]
	if step.Result == "" {
		return step.Action
	}
	return step.Action + " → " + step.Result
}
