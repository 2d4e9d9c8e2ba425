package faultsim

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/clienthook"
)

// The client does not send every command exactly once. It sends one again if the connection breaks, and none whose context
// has ended, except on the connection of a Tx.

// maxResends is the default of redis.Options.MaxRetries.
const maxResends = 3

// resendable reports whether a default client sends the commands again if the connection breaks before the reply. It
// never repeats a transaction then. From WATCH on it repeats nothing, because only that connection would do.
func (r *roundTrip) resendable() bool {
	return r.resends < maxResends && !r.isTransaction() && !r.process.watching && r.cmd.Name() != "watch" && !r.conn.Broken &&
		!slices.ContainsFunc(r.cmds, redis.Cmder.NoRetry)
}

// resendAsStep injects the fault Resend with Config.ResendIsStep. Redis executes the command, or the whole pipeline.
// The second attempt is a round trip of its own, so anything can happen before it.
func (r *roundTrip) resendAsStep(ctx context.Context) error {
	first := *r // with copies of the commands, because the caller must see nothing of the lost reply
	first.cmds = nil
	for _, cmd := range r.cmds {
		first.cmds = append(first.cmds, cmd.Clone())
	}
	first.cmd = first.cmds[0]
	executed, err := first.execute(ctx)
	if !executed {
		return err // the EVAL that follows has the fault
	}
	r.process.exitIfDead()
	r.process.takeFault(r.fault, faults.Resend)
	r.process.Record(trace.Event{Kind: trace.Resent})
	r.resends++
	return r.run(ctx)
}

// connectionBreaks reports whether the client has to send the command again, because the connection broke
// before the reply. After WATCH it cannot: only that connection would do.
func (r *roundTrip) connectionBreaks() bool {
	return r.process.takeFault(r.fault, faults.Resend) && !r.process.watching && !r.conn.Sticky()
}

// disconnect leaves it to another client whether it sends the command again.
func (r *roundTrip) disconnect() error {
	r.process.exitIfDead()
	r.process.Unanswered = true
	r.process.disconnectedFrom = fmt.Sprint(r.cmd.Args())
	r.process.Record(trace.Event{Kind: trace.ReplyLost})
	r.token.Yield("reply")
	return clienthook.Fail(r.cmds, clienthook.ErrDisconnected)
}

// unsent is a command that the client has refused to send, because its context had ended.
type unsent struct {
	*roundTrip
	at      time.Duration
	sortKey string
}

// noteUnsent keeps the command for the trace. The calling goroutine need not hold the run token.
func (r *roundTrip) noteUnsent() {
	rt := r.process.rt
	if !rt.RecordUnsent {
		return
	}
	command := unsent{r, rt.Now(), rt.Labels.SortKey(r.cmd)}
	rt.mu.Lock()
	defer rt.mu.Unlock()
	if len(rt.unsent) < maxSteps { // a loop may repeat the command for ever
		rt.unsent = append(rt.unsent, command)
	}
}

// recordUnsent adds those commands to the trace. No goroutine runs.
func (rt *Runtime) recordUnsent() {
	rt.mu.Lock()
	all := rt.unsent
	rt.unsent = nil
	rt.mu.Unlock()
	slices.SortStableFunc(all, func(a, b unsent) int {
		return cmp.Or(cmp.Compare(a.at, b.at), a.process.Index-b.process.Index, cmp.Compare(a.sortKey, b.sortKey))
	})
	for _, u := range all {
		rt.Observer.RecordEarlier(u.at, u.process, trace.Event{Kind: trace.NotSent, Command: u.traceCommand(), Callers: &u.callers})
	}
}
