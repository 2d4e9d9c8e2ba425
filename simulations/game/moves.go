package game

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/explorer"
	"redislocklab/simulations/trace"
	"redislocklab/simulations/world"
)

// faultLetters leaves out the explorer's delays. A player can break every lock of the lessons without them, and they
// would nearly double the list of moves.
const faultLetters = "ckqrs"

// faults describe the letters.
var faults = explorer.FaultSteps()

// faultOf returns the fault that a step injects, if any.
func faultOf(step string) (fault explorer.FaultStep, ok bool) {
	i := slices.IndexFunc(faults, func(f explorer.FaultStep) bool { return strings.HasSuffix(step, f.Letter) })
	if i < 0 {
		return fault, false
	}
	return faults[i], true
}

func hasFault(step string) bool {
	_, ok := faultOf(step)
	return ok
}

// listMoves lists the possible moves, and why the other ones are impossible.
func (g *Game) listMoves(s state) string {
	pos, possible, impossible := g.replay(s), "", ""
	steps := pos.stepsWithoutFault()
	canMove := func(name string) bool {
		return slices.ContainsFunc(steps, func(step string) bool { return strings.HasPrefix(step, name) })
	}
	for _, step := range steps {
		possible += fmt.Sprintf("  %-2s %s\n", strings.ToLower(step), g.describeMove(s, step))
	}
	for _, a := range pos.World.Actors {
		if !canMove(a.Name) {
			impossible += fmt.Sprintf("  -  %s: %s\n", a.Name, whyBlocked(a))
		}
	}
	if !canMove(tick) {
		impossible += "  -  time: " + whyNoTick(pos) + "\n"
	}
	if len(pos.Steps) > len(steps) {
		possible += "  f  a fault: a crash, a lost request, a lost reply, or a pause\n"
	} else if g.bounds(s).Faults > 0 {
		impossible += "  -  a fault: " + whyNoFault(pos) + "\n"
	}
	return possible + impossible
}

// describeMove returns what a step would do. It replays the moves with that step.
func (g *Game) describeMove(s state, step string) string {
	before, after := g.replay(s), g.replay(s.then(step))
	return Describe(step, after.Trace[min(len(before.Trace), len(after.Trace)):], after.World.Now-before.World.Now)
}

// Describe returns what a step does, from the events that it causes and the time that it takes.
func Describe(step string, events trace.Trace, takes time.Duration) string {
	for _, e := range events {
		switch {
		case step == tick && e.Kind == trace.LeaseEnded:
			return "the lease ends"
		case step == tick || e.Actor != step[:1]:
		case e.Kind == trace.Carried || e.Kind == trace.Sent:
			return e.Actor + ": " + drawing.WithKey(e)
		case e.Kind == trace.Accepted || e.Kind == trace.Refused:
			return e.Actor + ": write to the protected resource"
		case e.Kind == trace.WentOn:
			return e.Actor + ": resume"
		}
	}
	if step == tick {
		return "time passes: " + trace.Seconds(takes)
	}
	return step[:1] + ": continue, and send nothing"
}

// whyBlocked returns why a process has no step.
func whyBlocked(a world.ProcessView) string {
	switch {
	case a.Dead:
		return "it has crashed"
	case a.Stopped:
		return "it is paused until another move has been made"
	case a.Waits:
		return "it waits for the lock"
	case a.Calls:
		return "it waits"
	}
	return "it has finished"
}

// whyNoTick returns why time cannot pass.
func whyNoTick(pos position) string {
	switch {
	case pos.World.Owner == nil:
		return "no process holds the lock, so no lease can end"
	case pos.World.LeaseEnd == 0:
		return "the lock has no TTL, so it never expires"
	case pos.Expiries > 0:
		return plural(pos.Expiries, "the only expiry has been used", "all %d expiries have been used")
	}
	return "no lease can expire in this game"
}

// whyNoFault returns why no fault is possible.
func whyNoFault(pos position) string {
	if pos.Faults > 0 {
		return plural(pos.Faults, "the only one has been used", "all %d have been used")
	}
	return "no process can take a step with one"
}

// listFaults lists the moves at which each fault is possible.
func (g *Game) listFaults(s state) string {
	text := ""
	for _, f := range faults {
		var moves []string
		for _, step := range g.replay(s).Steps {
			if strings.HasSuffix(step, f.Letter) {
				moves = append(moves, strings.ToLower(step))
			}
		}
		if moves != nil {
			slices.Sort(moves)
			text += fmt.Sprintf("  %s  %s\n", strings.Join(moves, " "), f.Effect)
		}
	}
	if text == "" {
		return "No fault is possible now.\n"
	}
	return "A fault happens at a move. Type both letters:\n\n" + text
}

func countMoves(n int) string { return plural(n, "1 move", "%d moves") }

// plural returns one if n is 1, and formats many with n if it is not.
func plural(n int, one, many string) string {
	if n == 1 {
		return one
	}
	return fmt.Sprintf(many, n)
}
