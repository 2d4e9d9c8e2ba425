package external

import (
	"errors"
	"maps"
	"slices"
	"strings"

	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/resp"
)

// Subscriptions exist only in real time. As for a lock in Go, they are no steps of the run.

// channels has those of a connection, by the command that has subscribed, such as "psubscribe".
type channels map[string]map[string]bool

var subscriptions = strings.Fields("subscribe psubscribe ssubscribe unsubscribe punsubscribe sunsubscribe")

// isSubscription reports whether the command changes subscriptions.
func isSubscription(name string) bool { return slices.Contains(subscriptions, name) }

// useServer begins a run in real time. A program may still rely on a subscription of an earlier run. nil: the run is over.
func (p *process) useServer(server *upstream) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.server != nil {
		p.server.close()
	}
	p.server = server
	if server == nil {
		return
	}
	for _, c := range p.subscribers {
		if c.subscribeAgain() != nil {
			_ = c.net.Close()
		}
	}
}

func (c *connection) subscribeAgain() error {
	for command, all := range c.channels {
		for channel := range all {
			l, err := c.process.server.linkOf(c.subscribedAs)
			if err != nil {
				return err
			}
			l.quiet.Store(true)
			if _, err := l.subscribe(1, command, channel); err != nil {
				return err
			}
			l.quiet.Store(false)
		}
	}
	return nil
}

// changeSubscriptions sends the command to Redis. If there is no reply, the connection of the program breaks, so that its
// client can subscribe again.
func (c *connection) changeSubscriptions(name string, args []string) {
	p := c.process
	p.hasSent.Store(true)
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.server == nil {
		if p.inRun.Load() {
			p.failWith(unscheduled(i18n.Sprintf("the program sends %s, which cannot be simulated", strings.ToUpper(name))))
		}
		resp.Write(c.out, errors.New(runIsOver.err), c.version)
		return
	}
	if c.channels == nil {
		c.channels, p.subscribers = channels{}, append(p.subscribers, c)
	}
	c.subscribedAs = c.origin()
	if err := c.sendSubscription(name, args); err != nil {
		_ = c.net.Close()
	}
}

// sendSubscription sends the command, and records the channels.
func (c *connection) sendSubscription(name string, args []string) error {
	l, err := c.process.server.linkOf(c.origin())
	if err != nil {
		return err
	}
	kind := strings.Replace(name, "unsub", "sub", 1)
	if c.channels[kind] == nil {
		c.channels[kind] = map[string]bool{}
	}
	affected := args
	if len(args) == 0 && kind != name {
		affected = slices.Collect(maps.Keys(c.channels[kind]))
	}
	if refusal, err := l.subscribe(len(affected), append([]string{name}, args...)...); refusal != nil || err != nil {
		c.out.Write(refusal)
		return err
	}
	for _, channel := range affected {
		if kind == name {
			c.channels[kind][channel] = true
		} else {
			delete(c.channels[kind], channel)
		}
	}
	return nil
}

// subscribe sends a command that changes so many subscriptions, and waits for their confirmations. It returns the reply
// if that is an error.
func (l *link) subscribe(count int, command ...string) (refusal resp.Encoded, err error) {
	l.subscribes.Store(true)
	l.unconfirmed.Store(int64(count))
	reply, err := l.send(command...)
	if _, refused := reply.Value.(resp.Error); refused {
		return reply.Text, err
	}
	return nil, err
}

// passOn sends a message or a confirmation to the program, in the order of the server. It returns false for what ends
// the wait of a command: the last confirmation, or any other reply.
func (l *link) passOn(reply resp.Reply) (done bool) {
	values, _ := reply.Value.([]any)
	if len(values) < 3 {
		return false
	}
	switch kind, _ := values[0].(string); {
	case kind == "message" || kind == "pmessage" || kind == "smessage":
		_, _ = l.program.Write(reply.Text)
		return true
	case isSubscription(kind):
		if !l.quiet.Load() {
			_, _ = l.program.Write(reply.Text)
		}
		return l.unconfirmed.Add(-1) > 0
	}
	return false
}

// isSubscribed reports whether the connection has a subscription.
func (c *connection) isSubscribed() bool {
	c.process.mu.Lock()
	defer c.process.mu.Unlock()
	for _, all := range c.channels {
		if len(all) > 0 {
			return true
		}
	}
	return false
}

// closeLink ends the subscriptions and the blocked command of a connection that the program has closed. In the
// simulation there are no subscriptions, and only the bubble may close its links.
func (c *connection) closeLink() {
	p := c.process
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.server != nil {
		p.server.closeLink(c)
	}
	p.subscribers = slices.DeleteFunc(p.subscribers, func(other *connection) bool { return other == c })
}
