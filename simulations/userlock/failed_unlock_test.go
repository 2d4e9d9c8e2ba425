package userlock

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/judge"
	"redislocklab/simulations/verdict"
)

// The explorer loses each command of Unlock in turn, and does not call it again.
func TestWatchdogMustNotOutliveAFailedUnlock(t *testing.T) {
	explore := func(lock string) Finding {
		s := sessionFor(t, lock)
		s.Bounds.Actors, s.Bounds.Faults = 1, 1
		s.examine()
		return s.explore(explorationOf(s.firstBounds()))
	}
	require.Equal(t, verdict.Holds, explore("watchdog").Verdict)

	const lock = "watchdog; stops after the release"
	found := explore(lock)
	require.Equal(t, judge.NoOrphan, found.Invariant, found.Run)
	require.Equal(t, Blocked, found.Consequence(), found.Run)

	again := sessionFor(t, lock)
	again.Schedule, again.Bounds.Actors = found.Replay(), 1
	require.Equal(t, found.Sentence(), concludeWithoutRules(again).Last().Sentence())
}

// Time can pass between any two renewals of such a watchdog, but no call is endless.
func TestWatchdogAfterAFailedUnlockBreaksOnlyNoOrphan(t *testing.T) {
	for promise, want := range map[judge.Invariant]verdict.Verdict{judge.NoOrphan: verdict.Broken, judge.OwnerOnly: verdict.Holds} {
		s := sessionFor(t, "watchdog; stops after the release", promise)
		s.Bounds.Actors, s.Bounds.Expiries, s.Bounds.Faults = 1, 1, 1
		s.examine()
		s.explore(explorationOf(s.firstBounds())).Run.Require(t, want, promise)
	}
}
