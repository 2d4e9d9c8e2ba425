package faultsim

import (
	"cmp"
	"slices"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/model/trace"
)

// Subscription is a command of a client that changes its subscriptions.
type Subscription struct {
	At      time.Time
	Command []string // "subscribe", "channel"; nil: the client has closed the connection of a subscription
	Delayed bool     // the command has only been sent: it is listed again when it takes effect
}

// messenger is a Redis that knows what go-redis does not show to a hook. A real server does not tell.
type messenger interface {
	// Subscriptions are those that a client of Connect has sent or ended, in order.
	Subscriptions(client redis.UniversalClient) []Subscription
	// DelaySubscriptions makes the subscriptions of such a client take effect d after it has sent them.
	DelaySubscriptions(client redis.UniversalClient, d time.Duration)
	// TakePublished returns the PUBLISH commands that scripts have called since the last time.
	TakePublished() []trace.Command
}

// recordSubscriptions adds new subscriptions to the trace. Those of this moment can wait: while a command is in flight,
// they are its effect, and follow it.
func (rt *Runtime) recordSubscriptions(commandInFlight bool) {
	type subscription struct {
		at      time.Duration
		process *Process
		event   trace.Event
	}
	var all []subscription
	for _, p := range rt.Processes {
		for i, n := range rt.servers {
			server, ok := n.Redis.(messenger)
			if !ok {
				continue
			}
			for _, s := range server.Subscriptions(p.Clients[i])[p.subscriptionsRead[i]:] {
				at := max(0, s.At.Sub(rt.Start))
				if commandInFlight && at == rt.Now() {
					break
				}
				p.subscriptionsRead[i]++
				event := trace.Event{Kind: trace.Unsubscribed, Node: n.name}
				if s.Command != nil {
					event.Kind, event.Command = trace.Subscribed, rt.labelCommand(s.Command[0], s.Command[1:])
				} else if !p.continuesToWait() {
					continue
				}
				if s.Delayed {
					event.Command.Reply.Text = string(trace.Delayed)
				}
				all = append(all, subscription{at, p, event})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b subscription) int { return cmp.Compare(a.at, b.at) })
	for _, s := range all {
		rt.Observer.RecordEarlier(s.at, s.process, s.event)
	}
}

// continuesToWait reports whether the process waits for another one, and its call does not return now.
func (p *Process) continuesToWait() bool {
	returns := func(s *Step) bool { return s.Process == p && s.Point == Return }
	return p.rt.Driver.Waits(p) && !slices.ContainsFunc(p.rt.PendingSteps(), returns)
}

// recordPublished adds the messages that the last command, a script, has published.
func (r *roundTrip) recordPublished() {
	server, ok := r.server.Redis.(messenger)
	if !ok {
		return
	}
	for _, publish := range server.TakePublished() {
		command := r.process.rt.labelCommand(publish.Name, publish.Args)
		command.Reply = publish.Reply
		r.process.rt.Observer.Record(r.process, trace.Event{Kind: trace.Published, Command: command, Node: r.server.name})
	}
}

// labelCommand is a command as the trace shows it.
func (rt *Runtime) labelCommand(name string, args []string) trace.Command {
	c := trace.Command{Name: name}
	for _, arg := range args {
		c.Args = append(c.Args, rt.Labels.Argument(arg))
	}
	return c
}
