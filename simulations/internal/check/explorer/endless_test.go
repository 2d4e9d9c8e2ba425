package explorer

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/toy"
)

// hang is code that keeps a run from ending.
type hang func(context.Context, *toy.Locker)

func loopsEvery(pause time.Duration) hang {
	return func(ctx context.Context, l *toy.Locker) {
		for ctx.Err() == nil {
			l.Client.Exists(ctx, l.Key)
			time.Sleep(pause)
		}
	}
}

// inLateUnlock returns a lock whose Unlock hangs once its key has expired.
func (h hang) inLateUnlock() toy.Locker {
	return toy.Locker{Give: func(ctx context.Context, l *toy.Locker) error {
		if l.Client.Del(context.WithoutCancel(ctx), l.Key).Val() == 0 {
			h(ctx, l)
		}
		return nil
	}}
}

// inFailedTryLock returns a lock whose TryLock hangs after an error.
func (h hang) inFailedTryLock() toy.Locker {
	return toy.Locker{Take: func(ctx context.Context, l *toy.Locker, ttl time.Duration) (bool, error) {
		n, err := l.Attempt(ctx, ttl)
		if err != nil {
			h(ctx, l)
		}
		return n > 0, err
	}}
}

var deadlock hang = func(ctx context.Context, _ *toy.Locker) { <-ctx.Done() }

func TestEndlessRunNamesTheCallThatHangs(t *testing.T) {
	bounds := Bounds{Actors: 1, Check: []oracle.Invariant{noPromise}}
	requireHang := func(report verdict.Report, process, method string) {
		t.Helper()
		report.Require(t, verdict.Broken, oracle.Sound)
		want{conflict: trace.EndlessCall, of: process, names: "^" + process + "'s " + method + " never returns$"}.require(t, report)
		require.Regexp(t, `still in `+method+`.*<- never ends`, report.String())
	}
	for _, h := range []hang{deadlock, loopsEvery(0)} {
		requireHang(Explore(t, h.inLateUnlock().Subject(), bounds), "A", "Unlock")
	}
	requireHang(Replay(t, deadlock.inFailedTryLock().Subject(), bounds, "Al"), "A", "TryLock")

	bounds.Actors = 2
	for _, schedule := range []string{"AAABBtB", "AAActBBtB"} { // A has finished, or has crashed inside Unlock
		requireHang(Replay(t, deadlock.inLateUnlock().Subject(), bounds, schedule), "B", "Unlock")
	}
}

func TestEndlessRunBlamesNoOtherCall(t *testing.T) {
	var inBackground hang = func(ctx context.Context, l *toy.Locker) {
		go loopsEvery(time.Millisecond)(ctx, l)
		time.Sleep(time.Second)
	}
	report := Explore(t, inBackground.inLateUnlock().Subject(), Bounds{Actors: 1, Check: []oracle.Invariant{noPromise}})
	report.Require(t, verdict.Broken, oracle.Sound)
	want{conflict: trace.EndlessCall, names: "^a call never returns or"}.require(t, report)
}
