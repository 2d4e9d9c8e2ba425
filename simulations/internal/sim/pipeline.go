package sim

import "context"

// isTransaction reports whether Redis executes all commands at once. Other clients can come between the
// commands of a plain pipeline.
func (r *roundTrip) isTransaction() bool { return r.cmds[0].Name() == "multi" }

// executePipeline has the server execute the commands of a pipeline, each in a step of its own. They have
// been sent together, so no fault comes between them. It returns the first error, as go-redis does.
func (r *roundTrip) executePipeline(ctx context.Context) (err error) {
	r.process.pipelining = true
	defer func() { r.process.pipelining = false }()
	for i, cmd := range r.cmds {
		if i > 0 {
			r.token.yieldPipelined(cmd.Name(), firstArg(cmd))
		}
		one := *r
		one.cmds, one.cmd = r.cmds[i:i+1], cmd
		if _, failed := one.execute(ctx); err == nil {
			err = failed
		}
	}
	return err
}
