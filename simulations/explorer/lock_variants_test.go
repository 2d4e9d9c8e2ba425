package explorer

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/toy"
	"redislocklab/simulations/trace"
	"redislocklab/simulations/verdict"
)

type lock = toy.Locker

func eval(ctx context.Context, l *lock, script string, args ...any) (int, error) {
	return l.Client.Eval(context.WithoutCancel(ctx), script, []string{l.Key}, args...).Int()
}

// tryLockScript is a TryLock of one script, which gets the token and the TTL in milliseconds, and
// returns 1 if it has acquired the lock.
func tryLockScript(script string) func(context.Context, *lock, time.Duration) (bool, error) {
	return func(ctx context.Context, l *lock, ttl time.Duration) (bool, error) {
		n, err := eval(ctx, l, script, l.Token, ttl.Milliseconds())
		return n == 1, err
	}
}

func unlockScript(script string) func(context.Context, *lock) error {
	return func(ctx context.Context, l *lock) error { _, err := eval(ctx, l, script, l.Token); return err }
}

func unlockCommand(args ...any) func(context.Context, *lock) error {
	return func(ctx context.Context, l *lock) error {
		return l.Client.Do(context.WithoutCancel(ctx), args...).Err()
	}
}

func alwaysReturns(acquired bool) func(context.Context, *lock, time.Duration) (bool, error) {
	return func(context.Context, *lock, time.Duration) (bool, error) { return acquired, nil }
}

// checkedUnlock returns an error if another process owned the lock, or none.
func checkedUnlock(ctx context.Context, l *lock) error {
	n, err := eval(ctx, l, `return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('DEL', KEYS[1]) or 0`, l.Token)
	if err == nil && n == 0 {
		return errors.New("not held")
	}
	return err
}

const deleteKey = `return redis.call('DEL', KEYS[1])`

type lockVariant struct {
	name    string
	lock    lock
	bounds  Bounds
	verdict verdict.Verdict
	want    want
}

// want is why a lock is broken, or cannot be judged.
type want struct {
	cause    cause.Cause
	conflict trace.ConflictKind // of the last event
	of       string             // the process that the conflict concerns
	names    string             // a regular expression for what the message must name
}

func (w want) require(t *testing.T, report verdict.Report) {
	t.Helper()
	var conflict trace.Conflict
	if n := len(report.Trace); n > 0 {
		conflict = report.Trace[n-1].Conflict
	}
	message := report.Violation.Text + report.Reason
	require.Equal(t, w.cause, report.Cause, message)
	require.Equal(t, trace.Conflict{Kind: w.conflict, Process: w.of}, conflict, message)
	require.Regexp(t, w.names, message)
}

// lockVariants are locks with another design than those of the lab.
var lockVariants = slices.Concat(keyVariants, commandVariants, waitVariants, renewalVariants)

func TestExploreLockVariants(t *testing.T) {
	testlevel.Normal(t)
	for _, test := range lockVariants {
		t.Run(test.name, func(t *testing.T) {
			subject := test.lock.Subject()
			report := Explore(t, subject, test.bounds)
			require.Equal(t, test.verdict, report.Verdict, "%s%s\n%s", report.Violation.Text, report.Reason, report)
			test.want.require(t, report)
			if report.Schedule != "" {
				require.Equal(t, report.Violation.Text, Replay(t, subject, test.bounds, report.Schedule).Violation.Text)
			}
			if test.verdict == verdict.NotJudged {
				for _, race := range simulations.Scenarios() {
					require.Equal(t, verdict.NotJudged, simulations.Play(t, race, subject).Verdict, race.Name)
				}
			}
		})
	}
}

// A lock also keeps its promises if the explorer does not use all of its methods.
func TestLocksHoldWithFewerMethods(t *testing.T) {
	testlevel.Long(t)
	for _, stage := range beyond.Columns()[2:6] { // a quorum takes minutes
		for _, methods := range []toy.Offers{{}, {Waits: true}, {Tells: true}, {Fences: true}} {
			t.Run(fmt.Sprintf("%s/%+v", stage.Name, methods), func(t *testing.T) {
				subject := toy.Only(stage, methods)
				for _, bounds := range []Bounds{{}, {Actors: 1, Expiries: 2, Faults: 2}} {
					report := Explore(t, subject, bounds)
					require.Equal(t, verdict.Holds, report.Verdict, "%s\n%s", report.Schedule, report)
				}
			})
		}
	}
}
