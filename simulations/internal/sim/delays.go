package sim

import (
	"cmp"
	"time"

	"redislocklab/simulations/clienthook"
	"redislocklab/simulations/trace"
)

// The faults in this file take time. Only the goroutine that waits is affected: the rest of its process runs.

const (
	// slowReply is how long a round trip with the fault SlowReply takes. The client does not give it up yet.
	slowReply = DefaultReadTimeout - time.Second

	// subscriptionDelay can be short, because the other processes take their steps before any time passes.
	subscriptionDelay = 10 * time.Millisecond
)

// AwaitedReplies counts the commands of the process that were executed, and whose reply is slow or never arrives.
func (p *Process) AwaitedReplies() int {
	if p.Dead() {
		return 0
	}
	return int(p.awaited.Load())
}

// awaitReadTimeout loses the reply, and returns the error of the client when its read timeout has passed.
func (r *roundTrip) awaitReadTimeout() error {
	p := r.process
	p.Record(trace.Event{Kind: trace.ReplyLost})
	r.await(r.readingSince()+cmp.Or(ReadTimeoutOf(r.cmd), DefaultReadTimeout), trace.TimedOut)
	p.Unanswered = true
	return clienthook.Fail(r.cmds, ErrNoReply)
}

// awaitSlowReply returns when the reply has arrived.
func (r *roundTrip) awaitSlowReply() {
	r.process.Record(trace.Event{Kind: trace.ReplyDelayed})
	r.await(r.readingSince()+slowReply, trace.ReplyArrived)
}

// readingSince is when the read timeout of the client has begun. A process that waited for its turn was either paused,
// and has sent the command only now, or the network has delayed it. The latter is possible only within the timeout.
func (r *roundTrip) readingSince() time.Duration {
	since, now := r.process.lastCommandSince, r.process.rt.Now()
	if now-since < slowReply {
		return since
	}
	return now
}

// await blocks the goroutine until then, and records the event with which it continues.
func (r *roundTrip) await(then time.Duration, end trace.Kind) {
	p := r.process
	p.AddToHistory(then, r.server.name, "awaits "+string(end))
	p.awaited.Add(1)
	r.token.Release()
	timer := time.NewTimer(then - p.rt.Now())
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-p.ctx.Done():
	}
	r.token.Yield("reply")
	p.awaited.Add(-1)
	p.Record(trace.Event{Kind: end, Node: r.server.name})
}

// delaySubscriptions injects the fault LateSubscription.
func (p *Process) delaySubscriptions() {
	p.AddToHistory(p.rt.Now(), "", "late subscriptions")
	for i, n := range p.rt.servers {
		if server, ok := n.Redis.(messenger); ok {
			server.DelaySubscriptions(p.Clients[i], subscriptionDelay)
		}
	}
}
