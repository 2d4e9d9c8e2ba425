package shopcheck

import (
	"context"
	"fmt"
	"os"
	"time"

	"redislocklab/simulations/internal/appcheck"
	"redislocklab/simulations/internal/i18n"
)

// callOutage is for how long a service fails every call, from the start of a run. The tasks state it. Unlike more faults,
// an outage adds no runs, and it outlasts a handler that tries a few times.
const callOutage = time.Minute

var errOutage = fmt.Errorf("the call has no reply: %w", os.ErrDeadlineExceeded)

// unanswered is a call during an outage that has no effect.
func unanswered(ctx context.Context, description string) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	appcheck.Step(ctx, description)
	appcheck.StepResult(ctx, i18n.Text("no reply"))
	awaitTimeout(ctx)
	return errOutage
}

// awaitTimeout lets the second pass after which a caller notices that it has no reply.
func awaitTimeout(ctx context.Context) {
	select {
	case <-time.After(time.Second):
	case <-ctx.Done():
	}
}
