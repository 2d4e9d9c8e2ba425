// Package picture renders a trace as SVG. Time runs downwards, but not to scale: each step has a row.
// Begin with this file, which computes the positions and the bars (what lasts from one step until
// the next); then row.go (one step) and svg.go (the file).
package picture

import (
	"fmt"
	"slices"
	"time"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/drawing"
)

// Picture is a trace with the position of everything in it. Lengths are pixels.
type Picture struct {
	Width, Height int
	Heads         []Words // the names of the lanes
	Rows          []Row   // one for each of drawing.Steps
}

// The widths of the lanes, and other lengths.
const (
	clockWidth    = 50
	clientWidth   = 124
	redisWidth    = 46
	resourceWidth = 56
	headHeight    = 22
	line          = 12 // from one line of text to the next
	letterWidth   = 6
)

// Of computes the picture of a trace. broken: the last step broke a promise.
func Of(tr trace.Trace, broken bool) Picture {
	steps := drawing.Steps(tr)
	return planOf(steps, drawing.Actors(tr)).draw(steps, broken)
}

// OfApplication computes the picture of the run of an application. Its commands have their keys, and its other steps
// go to a database.
func OfApplication(tr trace.Trace) Picture {
	steps := drawing.Steps(tr)
	for i, step := range steps {
		if step.Command.Name != "" && step.Repeated == 0 && step.Group.Times == 0 {
			steps[i].Action = drawing.WithKey(step.Event)
		}
	}
	p := planOf(steps, drawing.Actors(tr))
	p.database = true
	p.indent = 6 // there are no bars beside a client, and keys need the room
	return p.draw(steps, false)
}

func (p plan) draw(steps []drawing.Step, broken bool) Picture {
	drawn := Picture{Width: p.resource + resourceWidth, Heads: p.heads(), Height: headHeight}
	before := trace.Event{}
	for i, step := range steps {
		row := p.row(before, step)
		inLastConflict := i+1 == len(steps) || i+1 == steps[len(steps)-1].Against
		row.Clash = broken && inLastConflict
		if step.At > before.At {
			drawn.Height += line // time passes
		}
		row.Y = drawn.Height + row.Above
		drawn.Height = row.Y + row.Below
		drawn.Rows = append(drawn.Rows, row)
		before = step.Event
	}
	for i := range drawn.Rows {
		row, next, end := &drawn.Rows[i], steps[i].At, drawn.Height
		if i+1 < len(steps) {
			next, end = steps[i+1].At, drawn.Rows[i+1].Y
		}
		row.Height = end - row.Y
		row.Bars = p.bars(steps[i], next, row.Height)
	}
	return drawn
}

// plan has the positions of the lanes.
type plan struct {
	clients  []string        // their names
	nodes    int             // the number of Redis servers
	resource int             // where its lane begins
	database bool            // the resource is the database of an application
	indent   int             // from the line of a client to its texts
	longest  time.Duration   // lease in the trace: it is drawn with the full width
	crashed  map[string]bool // the clients and servers that have crashed so far
}

func planOf(steps []drawing.Step, clients []string) plan {
	p := plan{clients: clients, nodes: 1, indent: 16, crashed: map[string]bool{}}
	for _, e := range steps {
		p.nodes = max(p.nodes, len(e.Nodes))
		for _, lease := range e.Nodes {
			p.longest = max(p.longest, lease.Ends-e.At)
		}
	}
	p.resource = clockWidth + len(p.clients)*clientWidth + p.nodes*redisWidth
	return p
}

func (p plan) heads() (heads []Words) {
	for i, name := range p.clients {
		heads = append(heads, Words{X: p.client(i) - 3, Lines: []string{name}})
	}
	for i := range p.nodes {
		name := "Redis"
		if p.nodes > 1 {
			name = fmt.Sprint("Redis ", i+1)
		}
		heads = append(heads, Words{X: p.node(i), Class: "m", Lines: []string{name}})
	}
	if p.database {
		return append(heads, Words{X: p.databaseLine(), Class: "m", Lines: []string{i18n.Text("database")}})
	}
	return append(heads, Words{X: p.resource + resourceWidth - 4, Class: "e", Lines: []string{i18n.Text("resource")}})
}

// databaseLine is the position of the line of the database.
func (p plan) databaseLine() int { return p.resource + resourceWidth/2 }

// client is the position of the line of the nth client.
func (p plan) client(nth int) int { return clockWidth + nth*clientWidth + 4 }

// lane is the position of the line of the client of that name.
func (p plan) lane(name string) int { return p.client(slices.Index(p.clients, name)) }

// node is the position of the line of the nth server.
func (p plan) node(nth int) int { return p.resource - (p.nodes-nth)*redisWidth + redisWidth/2 }

// nodeOf is the position of the line of the server of that name: "2"; "" if there is only one.
func (p plan) nodeOf(name string) int {
	if name == "" {
		return p.node(0)
	}
	return p.node(int(name[0] - '1'))
}

// bars are what lasts from one step to the next: a line for each client and server that runs, what each
// client believes, which clients are paused or work, and the lease, which narrows until it ends.
func (p plan) bars(e drawing.Step, next time.Duration, height int) (drawn shapes) {
	switch e.Kind {
	case trace.Crashed:
		p.crashed[e.Actor] = true
	case trace.NodeCrashed, trace.NodeRestarts:
		p.crashed["Redis"+e.Node] = e.Kind == trace.NodeCrashed
	}
	line := func(name string, x int) {
		if !p.crashed[name] {
			drawn.add("l", "M%d 0v%d", x, height)
		}
	}
	bar := func(class string, x int) { drawn.add(class, "M%d 0h6v%dh-6z", x, height) }
	for i := range p.nodes {
		name := "Redis"
		if p.nodes > 1 {
			name += fmt.Sprint(i + 1)
		}
		line(name, p.node(i))
	}
	if p.database {
		line("database", p.databaseLine())
	}
	for i, name := range p.clients {
		line(name, p.client(i))
		if e.DoingOf(name) == trace.Standing {
			bar("s", p.client(i)-3)
		}
		switch {
		case falseBelief(e.Event, name):
			bar("u"+name, p.client(i)+5)
		case e.Believes(name):
			bar(name, p.client(i)+5)
		}
		if e.DoingOf(name) == trace.Working {
			bar(name, p.section(i))
		}
	}
	for i, lease := range e.Nodes {
		if lease.Owner != "" {
			from := p.halfWidth(lease, e.At)
			if final := e.FinalLeases[i]; final.Owner == lease.Owner {
				lease = final
			}
			to := p.halfWidth(lease, next)
			drawn.add(lease.Owner, "M%d 0h%dL%d %dh%dz", p.node(i)-from, 2*from, p.node(i)+to, height, -2*to)
		}
	}
	return drawn
}

// halfWidth is half the width of a lease at that time.
func (p plan) halfWidth(lease trace.Lease, at time.Duration) int {
	const full = 8
	if lease.Ends == 0 {
		return full
	}
	return max(0, min(full, 1+int((full-1)*(lease.Ends-at)/max(1, p.longest))))
}

// section is where the bar of the nth client is drawn while it is in the critical section.
func (p plan) section(nth int) int { return p.resource + 8 + 9*nth }
