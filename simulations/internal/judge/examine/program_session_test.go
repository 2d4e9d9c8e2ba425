package examine

import (
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/ui/commands"
)

func TestSequencesOfAProgram(t *testing.T) {
	testlevel.Long(t)
	t.Setenv("PATH", t.TempDir()) // without a redis-server, the races in real time take no time
	for words, want := range map[string]verdict.Verdict{
		"blpop":            verdict.Holds, // it offers "lock", which only real time can run
		"trusts its flag":  verdict.Broken,
		"trusts its timer": verdict.NotOffered,
	} {
		s := programSession(t, CommandFor(t, LimitedPrefix+words))
		s.Length, s.Bounds.Faults = 4, 0
		s.useKind()
		defer s.kind.(*program).processes.Close()
		s.examine()
		step := s.kind.sequenceSteps()[0]
		found := step.run(step.Finding)
		require.Equal(t, want, found.Verdict, "%s: %s", words, found.Run)
		fixed := slices.ContainsFunc(s.kind.realTimeSteps(), isRace("try-after-loss"))
		require.Equal(t, want == verdict.NotOffered, fixed, words)
	}
}

func isRace(name string) func(step) bool { return func(s step) bool { return s.Race == name } }

// The races in real time use the lease of the lock, unless they would take too long.
func TestProgramWithFixedLease(t *testing.T) {
	testlevel.Long(t)
	realredis.Start(t) // skips the test if it is not installed
	s := programSession(t, CommandFor(t, "fixed lease"))
	s.RealTime = "it renews"
	s.useKind()
	defer s.kind.(*program).processes.Close()
	s.Race = "gc-pause"
	s.examine()
	require.Contains(t, s.results.Lease, "always 3s")
	step := s.replayStep()
	found := step.run(step.Finding)
	if found.Reason != realredis.ErrSlow.Error() {
		require.Equal(t, oracle.OwnerOnly, found.Invariant, found.Run) // GET, compare, DEL
	}

	s.subject.Lease = func(time.Duration) time.Duration { return 30 * time.Second }
	step = s.replayStep()
	found = step.run(step.Finding)
	require.Equal(t, verdict.NotJudged, found.Verdict)
	require.Equal(t, s.kind.(*program).whyTooSlow(), found.Reason)
	require.Contains(t, found.Reason, "of 30s")
	require.NotContains(t, found.Reason, "Redisson", "the lock is not in Java")
	s.Program = commands.Java("shop.Lock", ".")
	require.Contains(t, s.kind.(*program).whyTooSlow(), "Config.setLockWatchdogTimeout")
}

// If the runs cannot be reproduced, the judge tries again with new processes.
func TestProgramThatIsIrreproducibleAtFirst(t *testing.T) {
	testlevel.Long(t)
	t.Setenv("STARTED", filepath.Join(t.TempDir(), "started"))
	s := programSession(t, CommandFor(t, "irreproducible at first"))
	s.useKind()
	defer s.kind.(*program).processes.Close()
	bounds := explorer.Bounds{Check: []oracle.Invariant{oracle.NoOrphan}}
	require.Equal(t, verdict.NotJudged, s.exploreOnce(bounds).Verdict)
	found := s.exploreWithin(bounds)
	require.Equal(t, verdict.Holds, found.Verdict, found.Reason)
}
