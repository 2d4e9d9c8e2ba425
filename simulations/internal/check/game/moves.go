package game

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"redislocklab/simulations/internal/check/schedule"
	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/drawing"
)

// faultOf returns the fault that a step injects; ok is false if it has none.
func faultOf(step string) (fault faults.Fault, ok bool) {
	_, _, id := schedule.ParseStep(step)
	return faults.Of(id), id != faults.None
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
			impossible += impossibleMove(a.Name, whyBlocked(a))
		}
	}
	if !canMove(tick) {
		impossible += impossibleMove(i18n.TextIn("move", "time"), whyNoTick(pos))
	}
	if len(pos.Steps) > len(steps) {
		possible += "  f  " + i18n.Sprintf("a fault: %s", list(faults.Immediate.Nouns(), i18n.Text(", or "))) + "\n"
	} else if g.bounds(s).Faults > 0 {
		impossible += impossibleMove(i18n.Text("a fault"), whyNoFault(pos))
	}
	return possible + impossible
}

func impossibleMove(move, reason string) string {
	return "  -  " + move + i18n.TextIn("label", ": ") + reason + "\n"
}

// describeMove returns what a step would do. It replays the moves with that step.
func (g *Game) describeMove(s state, step string) string {
	before, after := g.replay(s), g.replay(s.then(step))
	return Describe(step, after.Trace[min(len(before.Trace), len(after.Trace)):], after.World.Now-before.World.Now)
}

// Describe returns what a step does, in the language of the output, from the events that it causes and the time that it takes.
func Describe(step string, events trace.Trace, takes time.Duration) string {
	for _, e := range events {
		switch {
		case step == tick && e.Kind == trace.LeaseEnded:
			return i18n.Text("the lease expires")
		case step == tick || e.Actor != step[:1]:
		case e.Kind == trace.Carried || e.Kind == trace.Sent:
			return e.Actor + ": " + drawing.WithKey(e)
		case e.Kind == trace.Accepted || e.Kind == trace.Refused:
			return i18n.Sprintf("%s: write to the protected resource", e.Actor)
		case e.Kind == trace.WentOn:
			return i18n.Sprintf("%s: resume", e.Actor)
		}
	}
	if step == tick {
		return i18n.Sprintf("time passes: %s", trace.Seconds(takes))
	}
	return i18n.Sprintf("%s: continue without sending anything", step[:1])
}

// whyBlocked returns why a process has no step.
func whyBlocked(a world.ProcessView) string {
	switch {
	case a.Dead:
		return i18n.Text("it has crashed")
	case a.Stopped:
		return i18n.Text("it is paused until you make another move")
	case a.Waits:
		return i18n.Text("it is waiting for the lock")
	case a.Calls:
		return i18n.Text("it is waiting")
	}
	return i18n.Text("it has finished")
}

// whyNoTick returns why time cannot pass.
func whyNoTick(pos position) string {
	switch {
	case pos.World.Owner == nil:
		return i18n.Text("no process holds the lock, so no lease can expire")
	case pos.World.LeaseEnd == 0:
		return i18n.Text("the lock has no TTL, so it never expires")
	}
	return i18n.Count(pos.Expiries, i18n.Mark("no lease can expire in this game"),
		i18n.Mark("the only expiry has been used"), i18n.Mark("all %d expiries have been used"))
}

// whyNoFault returns why no fault is possible.
func whyNoFault(pos position) string {
	return i18n.Count(pos.Faults, i18n.Mark("no process can take a step with a fault"),
		i18n.Mark("the only one has been used"), i18n.Mark("all %d have been used"))
}

// listFaults lists the moves at which each fault is possible.
func (g *Game) listFaults(s state) string {
	text := ""
	for _, f := range faults.Immediate {
		var moves []string
		for _, step := range g.replay(s).Steps {
			if strings.HasSuffix(step, f.Letter) {
				moves = append(moves, strings.ToLower(step))
			}
		}
		if moves != nil {
			slices.Sort(moves)
			text += fmt.Sprintf("  %s  %s\n", strings.Join(moves, " "), i18n.Lookup(f.Effect))
		}
	}
	if text == "" {
		return i18n.Text("No fault is possible now.") + "\n"
	}
	return i18n.Text("A fault is part of a move, so type both letters:") + "\n\n" + text
}

func countMoves(n int) string {
	return i18n.Count(n, i18n.Mark("0 moves"), i18n.Mark("1 move"), i18n.Mark("%d moves"))
}
