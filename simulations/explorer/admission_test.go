package explorer

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/verdict"
)

// If the key shows the owner, the judge comes to the same verdict without looking at the key.
func TestAdmissionAgreesWithKey(t *testing.T) {
	for _, stage := range testedStages() {
		byKey := Explore(t, stage, Bounds{})
		stage.Admission = new(locks.Admission)
		byAdmission := Explore(t, stage, Bounds{})
		require.Equal(t, byKey.Violation, byAdmission.Violation, stage.Name)
		require.Equal(t, byKey.Schedule, byAdmission.Schedule, stage.Name)
		require.Equal(t, byKey.Schedules, byAdmission.Schedules, stage.Name)
	}
}

// The judge's own attempts to acquire the lock start a watchdog, too. It ends when Redis says that the lock was released.
func TestAttemptsOfTheJudgeLeaveNothingBehind(t *testing.T) {
	testlevel.Normal(t)
	subject := lock{Take: func(ctx context.Context, l *lock, ttl time.Duration) (bool, error) {
		n, err := l.Attempt(ctx, ttl)
		if n > 0 {
			go func() {
				for renewed, err := 1, error(nil); renewed > 0 || err != nil; {
					time.Sleep(ttl / 3)
					renewed, err = renew(l, ttl)
				}
			}()
		}
		return n > 0, err
	}}.Subject()
	subject.Admission = new(locks.Admission)
	Explore(t, subject, Bounds{}).Require(t, verdict.Holds, "")
}
