package examine

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/sequences"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/locks"
)

// concludeBySequences judges a lock of flawedSubject by its sequences alone.
func concludeBySequences(t *testing.T, lock string, length int, promises ...oracle.Invariant) conclusion.Conclusion {
	s := sessionFor(t, lock, promises...)
	s.Length, s.Bounds.Faults = length, 1
	s.examine()
	s.judge(s.kind.sequenceSteps(), false)
	return s.conclude(s.results.Judged)
}

func TestViolationOfASequence(t *testing.T) {
	for lock, want := range map[string]struct {
		length      int
		consequence conclusion.Consequence
	}{
		"hangs in a second use":          {3, conclusion.Failure},
		"watchdog; renews only once":     {3, conclusion.TwoHolders},
		"waits; succeeds at the limit":   {2, conclusion.TwoHolders},
		"token of the process":           {4, conclusion.TwoHolders},
		"token of the process; watchdog": {4, conclusion.TwoHolders},
	} {
		t.Run(lock, func(t *testing.T) {
			if want.length > 2 {
				testlevel.Long(t)
			}
			c := concludeBySequences(t, lock, want.length)
			require.Equal(t, verdict.Broken, c.Verdict, c.Reason)
			worst := c.Violations[0]
			require.Equal(t, want.consequence, conclusion.ConsequenceOf(worst), worst.Run)
			require.NotEmpty(t, worst.Run.Trace)

			require.True(t, commands.IsSchedule(worst.Replay()), worst.Replay())
			again := sessionFor(t, lock)
			again.Schedule = worst.Replay()
			require.Equal(t, worst.Sentence(), concludeWithoutRules(again).Last().Sentence())
		})
	}
}

// The late copy of a DEL deletes any key, which is the bug that the races already report.
func TestResentReleaseAddsNoPromiseToTheVerdictsOfTheStages(t *testing.T) {
	for _, stage := range simulations.Stages()[:2] {
		result := sequences.Explore(t, stage, sequences.DefaultBounds(), nil)
		require.Equal(t, oracle.OwnerOnly, result.Violation.Invariant, "%s", result.Report)
	}
}

func TestPromisesLimitTheSequences(t *testing.T) {
	testlevel.Long(t)
	c := concludeBySequences(t, "watchdog; renews only once", 3, oracle.BoundedWait)
	require.Equal(t, verdict.Holds, c.Verdict, "%s %v", c.Reason, c.Broken)
	require.Equal(t, 3, c.Sequences[0].Length)
	require.Contains(t, c.Tested, "Selected sequences of calls, of up to 3 steps.")
}

func TestInvalidSequenceIsRefused(t *testing.T) {
	s := sessionFor(t, "")
	s.Schedule = "Seq:a1.dance"
	require.Equal(t, verdict.NotOffered, concludeWithoutRules(s).Last().Verdict)
}

// persistent retries until it has the lock.
type persistent struct{ locks.Locker }

func (l persistent) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	for ; ; time.Sleep(730 * time.Millisecond) {
		if acquired, err := l.Locker.TryLock(ctx, ttl); acquired || err != nil {
			return acquired, err
		}
	}
}

func TestRetriesAgainstAWatchdogMustBeTurnedOff(t *testing.T) {
	s := sessionFor(t, "")
	renewing := flawedSubject("watchdog")
	s.subject = locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
		return persistent{renewing.New(client, name)}
	}}
	s.Schedule = "Seq:b1.try,a1.try"
	c := concludeWithoutRules(s)
	require.Equal(t, verdict.NotJudged, c.Verdict, c.Last().Run)
	require.Contains(t, strings.Join(c.Guidance, " "), "Turn off TryLock's retries")
}
