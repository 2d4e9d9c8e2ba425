package faultsim

import (
	"cmp"
	"reflect"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/model/trace"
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
	return r.failWithoutReply()
}

// awaitSlowReply returns when the reply has arrived.
func (r *roundTrip) awaitSlowReply() {
	r.process.Record(trace.Event{Kind: trace.ReplyDelayed})
	r.await(r.readingSince()+slowReply, trace.ReplyArrived)
}

// DelayReply delays one reply by d: that to the first command after which the condition holds.
func (p *Process) DelayReply(d time.Duration, condition func() bool) {
	p.network.replyDelay, p.network.delaysReply = p.rt.Clock.Scaled(d), condition
}

// awaitDelayedReply returns at once, unless DelayReply has chosen this reply.
func (r *roundTrip) awaitDelayedReply() {
	p := r.process
	if p.network.delaysReply == nil || !p.network.delaysReply() {
		return
	}
	p.network.delaysReply = nil
	p.Record(trace.Event{Kind: trace.ReplyDelayed})
	r.await(p.rt.Now()+p.network.replyDelay, trace.ReplyArrived)
}

// DelayRequests delays each request if the condition holds when it is sent. The delay ends after d, or soon after overtaken
// reports true. The client keeps waiting for the reply, and requests on other connections can overtake it.
func (p *Process) DelayRequests(d time.Duration, condition, overtaken func() bool) {
	p.network.requestDelay, p.network.delaysRequest, p.network.overtaken = p.rt.Clock.Scaled(d), condition, overtaken
}

// awaitDelayedRequest returns at once, unless DelayRequests has chosen this request.
func (r *roundTrip) awaitDelayedRequest() {
	p := r.process
	if p.network.delaysRequest == nil || p.network.overtaken() || !p.network.delaysRequest() {
		return
	}
	p.Record(trace.Event{Kind: trace.Delayed, Command: r.traceCommand(), Node: r.server.name, Callers: &r.callers})
	const checks = 8
	for i := 0; i < checks && !p.network.overtaken(); i++ {
		r.token.sleepInFlight(p.network.requestDelay / checks)
	}
	p.Record(trace.Event{Kind: trace.ArrivedLate, Node: r.server.name})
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

// DefaultReadTimeout is the default of go-redis.
const DefaultReadTimeout = 5 * time.Second

// ReadTimeoutOf is how long a client with default options waits for the reply to a command; 0: for ever. Commands
// that block in Redis have a time limit of their own, to which go-redis adds ten seconds.
func ReadTimeoutOf(cmd redis.Cmder) time.Duration {
	command := reflect.Indirect(reflect.ValueOf(cmd))
	field := timeoutField(command.Type())
	if field == nil {
		return DefaultReadTimeout
	}
	switch own := command.FieldByIndex(field); {
	case own.IsNil():
		return DefaultReadTimeout
	case own.Elem().Int() == 0:
		return 0
	default:
		return time.Duration(own.Elem().Int()) + 10*time.Second
	}
}

// timeoutFields has the results of timeoutField, because every command needs one, and the search takes long.
var timeoutFields sync.Map // reflect.Type -> []int

// timeoutField finds the time limit in a type of commands of go-redis; nil: they have none.
func timeoutField(command reflect.Type) []int {
	if index, found := timeoutFields.Load(command); found {
		return index.([]int)
	}
	field, _ := command.FieldByName("_readTimeout")
	timeoutFields.Store(command, field.Index)
	return field.Index
}
