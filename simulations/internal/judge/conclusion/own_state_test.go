package conclusion

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/toy"
	"redislocklab/simulations/locks"
)

// forgetful returns a lock whose Unlock clears its token before the release, and does something else if it has no token.
func forgetful(withoutToken func(context.Context, *toy.Locker) error) toy.Locker {
	return toy.Locker{Give: func(ctx context.Context, l *toy.Locker) error {
		correct := toy.Locker{Client: l.Client, Key: l.Key, Token: l.Token}
		if l.Token == "" {
			return withoutToken(ctx, l)
		}
		l.Token = ""
		return correct.Unlock(ctx)
	}}
}

func TestRemarkOnASecondUnlockThatSendsNothing(t *testing.T) {
	errNotHeld := errors.New("not held")
	refuses := func(context.Context, *toy.Locker) error { return errNotHeld }
	succeeds := func(context.Context, *toy.Locker) error { return nil }
	reads := func(ctx context.Context, l *toy.Locker) error { return l.Client.Get(ctx, l.Key).Err() }
	readsAndRefuses := func(ctx context.Context, l *toy.Locker) error { return errors.Join(reads(ctx, l), errNotHeld) }
	hidesError := toy.Locker{Give: func(ctx context.Context, l *toy.Locker) error {
		if forgetful(refuses).Give(ctx, l) != nil {
			return errNotHeld
		}
		return nil
	}}
	for name, test := range map[string]struct {
		lock   toy.Locker
		faults string
		shown  bool
	}{
		"it returns an error":          {lock: forgetful(refuses), faults: "q", shown: true},
		"it returns nil":               {lock: forgetful(succeeds), faults: "q", shown: true},
		"the first request is late":    {lock: forgetful(refuses), faults: "l", shown: true},
		"the lock has its own error":   {lock: hidesError, faults: "q", shown: true},
		"it sends a command":           {lock: forgetful(reads), faults: "q"},
		"it sends a command and fails": {lock: forgetful(readsAndRefuses), faults: "q"},
	} {
		t.Run(name, func(t *testing.T) {
			bounds := explorer.Bounds{Actors: 1, Expiries: -1, Faults: 1, OnlyFaults: test.faults}
			run := explorer.Explore(t, test.lock.Subject(), bounds)
			run.Require(t, verdict.Broken, oracle.NoOrphan)
			remark := Remark(findings.Finding{Verdict: run.Verdict, Invariant: oracle.NoOrphan, Bounds: &bounds, Run: &run})
			require.Equal(t, test.shown, strings.Contains(remark, "Keep the token"), run)
		})
	}
}

// waiter adds Lock, so that a lost reply does not excuse a key that stays.
type waiter struct{ locks.Locker }

func (w waiter) Lock(ctx context.Context, ttl time.Duration) error {
	_, err := w.TryLock(ctx, ttl)
	return err
}

func TestNoRemarkOnASecondUnlockThatWasNeverCalled(t *testing.T) {
	for name, test := range map[string]struct {
		err        error
		unlockOnce bool
	}{
		"the lock has a watchdog": {errors.New("unreachable"), true},
		"Unlock has timed out":    {context.DeadlineExceeded, false},
	} {
		t.Run(name, func(t *testing.T) {
			plain := toy.Locker{Give: func(ctx context.Context, l *toy.Locker) error {
				ctx = context.WithoutCancel(ctx)
				if l.Client.Exists(ctx, l.Key).Err() != nil {
					return test.err
				}
				correct := toy.Locker{Client: l.Client, Key: l.Key, Token: l.Token}
				return correct.Unlock(ctx)
			}}.Subject()
			subject := locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker { return waiter{plain.New(client, name)} }}
			bounds := explorer.Bounds{Actors: 1, Faults: 1, UnlockOnce: test.unlockOnce, Check: []oracle.Invariant{oracle.NoOrphan}}
			run := explorer.Replay(t, subject, bounds, "AAAr")
			run.Require(t, verdict.Broken, oracle.NoOrphan)
			require.Empty(t, Remark(findings.Finding{Verdict: run.Verdict, Invariant: oracle.NoOrphan, Bounds: &bounds, Run: &run}), run)
		})
	}
}
