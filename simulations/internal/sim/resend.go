package sim

import (
	"context"
	"fmt"
	"slices"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/clienthook"
	"redislocklab/simulations/internal/faults"
	"redislocklab/simulations/trace"
)

// maxResends is the default of redis.Options.MaxRetries.
const maxResends = 3

// resendable reports whether a default client sends the commands again if the connection breaks before the reply. It
// never repeats a transaction then. From WATCH on it repeats nothing, because only that connection would do.
func (r *roundTrip) resendable() bool {
	return r.resends < maxResends && !r.isTransaction() && !r.process.watching && r.cmd.Name() != "watch" &&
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
	return r.process.takeFault(r.fault, faults.Resend) && !r.process.watching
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
