package sim

import (
	"context"
	"slices"

	"github.com/redis/go-redis/v9"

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
