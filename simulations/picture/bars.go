package picture

import (
	"fmt"
	"time"

	"redislocklab/simulations/trace"
)

// bars are what lasts from one step to the next: a line for each client and server that runs, what each
// client believes, which clients are paused or work, and the lease, which narrows until it ends.
func (p plan) bars(e trace.Event, next time.Duration, height int) (drawn shapes) {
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
		case falseBelief(e, name):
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
			from, to := p.halfWidth(lease, e.At), p.halfWidth(lease, next)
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
