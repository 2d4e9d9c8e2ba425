package explorer

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

// The lock counts its lease from the call, so it rightly reports a loss at once if it was paused before its attempt.
func TestTryLockMayKeepStatistics(t *testing.T) {
	testlevel.Long(t)
	subject := lock{Take: func(ctx context.Context, l *lock, ttl time.Duration) (bool, error) {
		l.Caller = leaseContext(ttl * 9 / 10)(l)
		l.Client.Incr(ctx, "attempts")
		n, err := l.Attempt(ctx, ttl)
		if n > 0 {
			l.Client.Incr(ctx, "acquisitions")
		}
		return n > 0, err
	}, Give: checkedUnlock, Tell: func(l *lock) context.Context { return l.Caller }}.Subject()
	report := Explore(t, subject, Bounds{Faults: 1, OnlyPauses: true})
	require.Equal(t, verdict.Holds, report.Verdict, "%s%s\n%s", report.Violation.Text, report.Reason, report)
}
