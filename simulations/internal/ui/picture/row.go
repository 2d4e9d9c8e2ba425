package picture

import (
	"fmt"
	"strings"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/drawing"
)

// Row is one step: its words, which the list beside the picture also shows, and its shapes.
type Row struct {
	drawing.Step
	Clash bool // it is one of the two steps that break the promise

	Y            int    // the position of the step; the others are relative to it
	Above, Below int    // the height of the row in both directions
	Height       int    // the distance to the next step
	Bars         shapes // they last until then
	Marks        shapes
	Words        []Words
}

// shapes are SVG paths, one for each class. picture.css describes the classes.
type shapes []struct{ Class, Path string }

func (s *shapes) add(class, format string, at ...any) {
	path := fmt.Sprintf(format, at...)
	for i := range *s {
		if (*s)[i].Class == class {
			(*s)[i].Path += path
			return
		}
	}
	*s = append(*s, struct{ Class, Path string }{class, path})
}

// Words are lines of text, below each other.
type Words struct {
	X, Y  int
	Class string // "": the text begins at X; "m": X is its middle; "e": its end
	Lines []string
}

// Clock is the time of the step.
func (r Row) Clock() string { return trace.Seconds(r.At) }

// Title describes the step without its result.
func (r Row) Title() string {
	switch r.Kind {
	case trace.LeaseEnded:
		return strings.TrimSuffix(i18n.Text("the lease expires")+" @"+r.Node, " @")
	case trace.StillFree:
		return i18n.Text("the lock is still free")
	}
	return r.Action
}

// Departure says when a command was sent, if it took time to reach Redis. Otherwise, it is "".
func (r Row) Departure() string {
	if r.Delay == 0 || r.Repeated > 0 || r.Group.Times > 0 {
		return ""
	}
	return i18n.Sprintf("sent at %s", trace.Seconds(r.At-r.Delay))
}

// Break says how the step breaks a promise: "was B's"; "" if it breaks none.
func (r Row) Break() string { return r.Conflict.String() }

// belief is written where a client begins to believe wrongly that it holds the lock.
const belief = "thinks it has it"

// falseBelief reports whether a client believes that it holds the lock, and does not own it.
func falseBelief(e trace.Event, client string) bool { return e.Believes(client) && e.Owner != client }

// misleads reports whether a client begins to believe wrongly that it holds the lock.
func misleads(before, step trace.Event, client string) bool {
	return falseBelief(step, client) && !falseBelief(before, client)
}

// row computes the shapes and the words of a step.
func (p plan) row(before trace.Event, step drawing.Step) Row {
	if step.Kind == trace.LeaseEnded {
		step.Node = expiredNode(before, step.Event)
	}
	r := Row{Step: step}
	x, text, title := p.nodeOf(step.Node), Words{X: p.node(0) - 12, Class: "e"}, []string{r.Title()}
	if step.Actor != "" {
		x = p.lane(step.Actor)
		text, title = Words{X: x + p.indent}, p.lines(r.Title())
	}
	if r.Departure() != "" {
		title = append(title, r.Departure())
	}
	if r.Kind != trace.Crashed {
		r.Marks.add("d", "M%d 0h0", x)
	}
	if end, drawn := p.arrow(&r, x); drawn { // the title is above it
		r.Marks.add("a", "M%d 0H%d", x, end)
		r.Above = line*len(title) + 2
		r.write(text, line-3-line*len(title), title)
		p.below(&r, before, text, line-1, nil)
	} else {
		r.Above = 8
		p.below(&r, before, text, 4, title)
	}
	p.owners(&r, before)
	return r
}

// expiredNode names the server whose lease was the last to expire before an event. It is "" for the first server.
func expiredNode(before, e trace.Event) (name string) {
	var last trace.Lease
	for i, lease := range before.Nodes {
		if e.Nodes[i].Owner == "" && lease.Ends > last.Ends {
			if last = lease; i > 0 {
				name = fmt.Sprint(i + 1)
			}
		}
	}
	return name
}

// below writes the words, and then what the step leads to, from the position next on.
func (p plan) below(r *Row, before trace.Event, text Words, next int, words []string) {
	aside := next // the same for the lanes of other clients
	if r.Result != "" {
		words = append(words, p.lines("→ "+r.Result)...)
	}
	if misleads(before, r.Event, r.Actor) {
		words = append(words, i18n.Text(belief))
	}
	r.write(text, next, words)
	next += line * len(words)
	if r.Break() != "" {
		text.Class = strings.TrimSpace("b " + text.Class)
		r.write(text, next, []string{"× " + r.Break()})
		next += line
	}
	if r.Actor == "" { // its text may reach into these lanes
		aside = next
	}
	for _, other := range p.clients {
		if other != r.Actor && misleads(before, r.Event, other) {
			r.write(Words{X: p.lane(other) + p.indent}, aside, []string{i18n.Text(belief)})
			next = max(next, aside+line)
		}
	}
	r.Below = max(next-line+4, 7)
}

// arrow adds the head of the arrow that a command or a write has, and returns where it ends. Other steps
// have no arrow; some have shapes of their own, which it adds.
func (p plan) arrow(r *Row, x int) (end int, drawn bool) {
	const head, cross = "M%d 0l-4-3m4 3l-4 3", "M%d-3l6 6m0-6l-6 6"
	redis := p.nodeOf(r.Node)
	if r.Actor == "" { // repetitions of several processes
		return 0, false
	}
	switch r.Kind {
	case trace.Carried, trace.Sent, trace.Subscribed:
		end = redis - 9
		r.Marks.add("a", head, end)
	case trace.Lost: // it does not arrive
		end = p.destination(r) - 24
		r.Marks.add("x", cross, end)
	case trace.Delayed: // it has not arrived yet
		end = p.destination(r) - 24
		r.Marks.add("a", head, end)
	case trace.Stepped:
		end = p.databaseLine() - 2
		r.Marks.add("a", head, end)
	case trace.Accepted:
		end = p.resource + 4
		r.Marks.add("a", head, end)
	case trace.Refused:
		end = p.resource - 8
		r.Marks.add("x", cross, end)
	case trace.ReplyLost, trace.Resent:
		r.Marks.add("a", "M%d 0h-7", redis-9)
		r.Marks.add("x", cross, redis-22)
		return 0, false
	case trace.ReplyDelayed:
		r.Marks.add("a", "M%d 0h-7", redis-9)
		return 0, false
	case trace.Crashed:
		r.Marks.add("x", "M%d-4l8 8m0-8l-8 8", x-4)
		return 0, false
	}
	return end, end > 0
}

// destination is the position of the line to which a request goes. A call to an application's database has no command.
func (p plan) destination(r *Row) int {
	if p.database && r.Command.Name == "" {
		return p.databaseLine()
	}
	return p.nodeOf(r.Node)
}

// owners writes the name of the owner where a lease begins, and of a client where it enters the critical
// section.
func (p plan) owners(r *Row, before trace.Event) {
	for i, lease := range r.Nodes {
		ownerChanged := i >= len(before.Nodes) || before.Nodes[i].Owner != lease.Owner
		if lease.Owner != "" && ownerChanged {
			r.write(Words{X: p.node(i) + 11}, 4, []string{lease.Owner})
		}
	}
	for i, name := range p.clients {
		if r.DoingOf(name) == trace.Working && before.DoingOf(name) != trace.Working {
			r.write(Words{X: p.section(i) + 3, Class: "m"}, -2, []string{name})
		}
	}
}

func (r *Row) write(text Words, y int, lines []string) {
	if len(lines) > 0 {
		text.Y, text.Lines = y, lines
		r.Words = append(r.Words, text)
	}
}

// lines breaks a text that is written beside a client.
func (p plan) lines(text string) (lines []string) {
	letters := (clientWidth - p.indent - 1) / letterWidth // "SET NX PX 10s GET" fits
	for _, line := range drawing.Wrap(text, "", letters) {
		lines = append(lines, strings.TrimSpace(line))
	}
	return lines
}
