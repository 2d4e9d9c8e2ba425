package world

import (
	"context"
	"fmt"
	"net"
	"os"
	"runtime"
	"slices"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/clienthook"
	"redislocklab/simulations/trace"
)

// roundTrip is one command on its way from a process to a server and back, or a transaction, which is one
// step named EXEC, or a pipeline (pipeline.go). What outlasts it belongs to the Actor.
type roundTrip struct {
	token  *runToken
	actor  *Actor
	server *Node
	cmds   []redis.Cmder
	cmd    redis.Cmder // the first of cmds, or EXEC
	send   clienthook.Send
	sent   time.Duration
	fault  Fault // to inject after the execution; NoFault: none
	resent bool  // the reply is that to the second execution

	callers [32]uintptr // of the line that sends the command
}

// hook takes every command of a process to one server through its round trip. Subscriptions do not pass
// through it: messages arrive whatever faults the process has.
func (a *Actor) hook(server *Node) clienthook.Hook {
	return func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
		if !a.ready.Load() {
			return send(ctx, cmds)
		}
		r := &roundTrip{token: a.newRunToken(), actor: a, server: server, cmds: cmds, cmd: cmds[0], send: send}
		if r.isTransaction() {
			r.cmd = cmds[len(cmds)-1]
		}
		r.token.server = server.name
		runtime.Callers(5, r.callers[:]) // without the hooks
		defer r.token.release()
		return r.run(ctx)
	}
}

// run returns what the client returns to the lock.
func (r *roundTrip) run(ctx context.Context) error {
	if r.actor.isRequestedScript(r.cmd) {
		r.token.yieldInFlight() // it belongs to the step of the EVALSHA
	} else {
		r.actor.exitIfDead()
		if ctx.Err() != nil {
			r.actor.call.unanswered = true
			return r.send(ctx, r.cmds) // the client refuses to send it
		}
		timedOut := r.yieldBeforeSending()
		if ctx.Err() != nil { // the client nearly always refuses to send it, so the lock may return late
			r.actor.sentLate = r.actor.world.now()
		}
		r.sent = r.actor.world.now()
		if from := r.actor.disconnectedFrom; from != "" && from == fmt.Sprint(r.cmd.Args()) { // its client sends the command again
			r.actor.disconnectedFrom, r.resent, r.actor.call.unanswered = "", true, false
		}
		if r.actor.holder.Waits && r.sent > r.actor.holder.BudgetEnd {
			r.actor.lateCommands++
		}
		if r.requestLost(timedOut) {
			return r.timeOut()
		}
		r.token.sleepInFlight(r.actor.network.delay)
	}

	// The fault is chosen now: while Redis blocks the command, the process may take other steps.
	r.fault = r.actor.faultAt(r.actor.call.steps)
	r.actor.plannedFault = r.fault
	gaveBack := r.actor.holder.GaveBack
	executed, err := r.execute(ctx)
	r.actor.plannedFault = NoFault
	if !executed {
		return err
	}
	if r.connectionBreaks() {
		if clienthook.ReportsDisconnect(ctx) {
			return r.disconnect()
		}
		r.resent = true
		r.actor.record(trace.Event{Kind: trace.Resent})
		_, err = r.execute(ctx)
	}
	if r.cmd.Name() == "exec" {
		r.actor.watching, r.actor.watches = false, nil
	}

	r.actor.exitIfDead()
	r.crashAfterExecution()
	if r.replyLost() {
		return r.timeOut()
	}
	if !r.resent {
		r.actor.holder.GaveBack = gaveBack // the lock learns what this command did
	}
	r.deliverReply()
	return err
}

// yieldBeforeSending returns when the driver lets the process send the command, or when the client gives it up.
func (r *roundTrip) yieldBeforeSending() (timedOut bool) {
	a, since := r.actor, r.actor.world.now()
	timedOut = r.token.yieldCommand(r.cmd)
	if now := a.world.now(); !timedOut && now-since > readTimeout { // see step.deadline
		a.pausedUntil = now
		a.world.judge.ShowPause(&a.holder, since)
	}
	a.addToHistory(since, r.server.name, "pending")
	if now := a.world.now(); now > since { // Redis may block the command from now on
		a.addToHistory(now, r.server.name, "sent")
	}
	a.holder.Delayed = a.world.now() > since || a.holder.Far || a.network.loseNext
	return timedOut
}

// requestLost reports whether the request does not arrive. timedOut: the client has given it up.
func (r *roundTrip) requestLost(timedOut bool) bool {
	a, w := r.actor, r.actor.world
	if !a.network.partitioned && !a.network.loseNext && !timedOut && !r.tooLate(a.network.delay) {
		return false
	}
	a.network.loseNext, a.holder.LostOne = false, true
	command := r.traceCommand()
	if timedOut {
		command.Reply = trace.Reply{Error: true, Text: "no reply"}
	}
	a.addToHistory(w.now(), r.server.name, "lost "+command.Name+" "+firstArg(r.cmd))
	a.record(trace.Event{Kind: trace.Lost, Command: command, Node: r.server.name, Callers: &r.callers})
	return true
}

// execute has the server execute the command, and records what it does. executed is false if the server does
// not know the script: the client sends its text next, as part of the same step.
func (r *roundTrip) execute(ctx context.Context) (executed bool, err error) {
	if len(r.cmds) > 1 && !r.isTransaction() {
		return true, r.executePipeline(ctx)
	}
	a, w := r.actor, r.actor.world
	r.countInteractions()
	a.executing.Add(1)
	defer a.executing.Add(-1)
	for _, cmd := range r.cmds {
		w.registerTokens(a, cmd)
	}
	waiting := w.pendingSteps()
	w.judge.Observe(nil)
	event := trace.Event{Kind: trace.Sent, Command: r.traceCommand(), Node: r.server.name, Callers: &r.callers}
	answered := w.judge.Sends(&a.holder, event)

	err = r.server.Carry(r.cmds, func() error {
		return r.send(context.WithoutCancel(ctx), r.cmds) // a context does not end a command in flight
	})
	if !a.pipelining && a.scriptMissing(r.cmd, err) {
		answered()
		return false, err
	}
	r.recordWatch()
	r.token.yieldInFlight() // until every goroutine that the command woke has reached a yield point

	answered()
	event.Kind, event.Command.Reply = trace.Carried, w.traceReply(r.cmd, err)
	for i := range event.Command.Transaction {
		event.Command.Transaction[i].Reply = w.traceReply(r.cmds[i+1], r.cmds[i+1].Err())
	}
	if a.inCall() { // a renewal after the last call gives the process no chance to release the lock
		a.holder.LostOne = false
	}
	w.judge.Executed(&a.holder, event)
	r.recordPublished()
	r.addReplyToHistory(event.Command.Reply)
	w.recordMessages(waiting)
	return true, err
}

// countInteractions counts the command if it may affect another process without a key, or depend on one: a
// process waits in Redis, or a transaction watches for changes.
func (r *roundTrip) countInteractions() {
	if r.cmd.Name() == "watch" || slices.ContainsFunc(r.actor.world.actors, (*Actor).exposed) {
		r.actor.world.interactions.Add(1)
	}
}

// recordWatch records which keys the process watches, after the command was executed.
func (r *roundTrip) recordWatch() {
	a := r.actor
	switch r.cmd.Name() {
	case "watch":
		var keys []string
		for _, key := range r.cmd.Args()[1:] {
			keys = append(keys, fmt.Sprint(key))
		}
		a.watching, a.watches = true, append(a.watches, watch{r.server, keys, r.server.writes(keys)})
	case "unwatch":
		a.watching, a.watches = false, nil
	}
}

// addReplyToHistory adds the reply even if the process never receives it.
func (r *roundTrip) addReplyToHistory(reply trace.Reply) {
	a, now := r.actor, r.actor.world.now()
	a.call.unanswered = a.call.unanswered || reply.Error
	a.addToHistory(now, r.server.name, "-> "+reply.Text)
	for _, cmd := range r.cmds {
		a.addToHistory(now, r.server.name, commandWithReply(cmd))
	}
}

// connectionBreaks reports whether the client has to send the command again, because the connection broke
// before the reply. After WATCH it cannot: only that connection would do.
func (r *roundTrip) connectionBreaks() bool {
	return r.actor.takeFault(r.fault, Resend) && !r.actor.watching
}

// disconnect leaves it to another client whether it sends the command again.
func (r *roundTrip) disconnect() error {
	r.actor.exitIfDead()
	r.actor.call.unanswered = true
	r.actor.disconnectedFrom = fmt.Sprint(r.cmd.Args())
	r.actor.record(trace.Event{Kind: trace.ReplyLost})
	r.token.yield("reply")
	return clienthook.Fail(r.cmds, clienthook.ErrDisconnected)
}

// crashAfterExecution ends the goroutine if the process crashes now.
func (r *roundTrip) crashAfterExecution() {
	a := r.actor
	if !a.takeFault(r.fault, CrashAfter) {
		return
	}
	if a.holder.Waits && a.call.steps > 1 && a.world.judge.Owner() == nil {
		a.world.judge.WakeUpLost(&a.holder)
	}
	a.crash()
	a.exitIfDead()
}

// tooLate reports whether the client has given up when something arrives that takes d.
func (r *roundTrip) tooLate(d time.Duration) bool {
	timeout := r.actor.world.driver.replyTimeout(r.cmd)
	return timeout > 0 && d > timeout
}

// replyLost reports whether the process never receives the reply.
func (r *roundTrip) replyLost() bool {
	if !r.actor.takeFault(r.fault, LoseReply) && !r.tooLate(2*r.actor.network.delay) {
		return false
	}
	r.actor.holder.Delayed = true
	r.actor.record(trace.Event{Kind: trace.ReplyLost})
	return true
}

// deliverReply returns when the process runs again after the reply has arrived.
func (r *roundTrip) deliverReply() {
	if r.actor.takeFault(r.fault, PauseAfter) {
		r.actor.Stop()
	}
	r.token.sleepInFlight(r.actor.network.delay + r.actor.loopDelay(r.sent))
	r.token.yield("reply")
}

var errNoReply = &net.OpError{Op: "read", Net: "tcp", Err: os.ErrDeadlineExceeded}

// timeOut simulates a read timeout, and returns its error.
func (r *roundTrip) timeOut() error {
	r.actor.call.unanswered = true
	if timeout := r.actor.world.driver.replyTimeout(r.cmd); timeout > 0 {
		r.token.release()
		time.Sleep(r.sent + timeout - r.actor.world.now())
	}
	r.token.yield("timeout")
	return clienthook.Fail(r.cmds, errNoReply)
}
