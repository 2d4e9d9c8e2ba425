package sequences_test

import (
	"context"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/sequences"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/locks"
)

// ttlChoice returns the TTL that a lock sets. longest is the longest one that its process has asked for, including ttl.
type ttlChoice func(ttl, longest time.Duration) time.Duration

func longestSoFar(_, longest time.Duration) time.Duration { return longest }

// choosingLock is the test lock with another TTL than its caller asks for.
type choosingLock struct {
	*testLock
	choose  ttlChoice
	longest *time.Duration
}

func (l choosingLock) chosen(ttl time.Duration) time.Duration {
	*l.longest = max(*l.longest, ttl)
	return l.choose(ttl, *l.longest)
}

func (l choosingLock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return l.testLock.TryLock(ctx, l.chosen(ttl))
}

func (l choosingLock) Lock(ctx context.Context, ttl time.Duration) error {
	return l.testLock.Lock(ctx, l.chosen(ttl))
}

func subjectChoosing(choose ttlChoice, traits ...trait) locks.Subject {
	process := func(int) locks.Subject {
		plain, longest := subjectWith(traits...), new(time.Duration)
		return locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
			return choosingLock{plain.New(client, name).(*testLock), choose, longest}
		}}
	}
	subject := process(0)
	subject.As = process
	return subject
}

func TestNewKeyMustNotInheritALongerTTL(t *testing.T) {
	for _, steps := range []string{
		"a1.try-long,a1.unlock,a1.try",
		"a1.try-long,a1.unlock,a1.lock",
		"a1.try-long,a1.unlock,a2.try",
		"a1.try-long,a3.try",
		"b1.try,a1.try-long,a1.lock-late", // the longer call was refused
	} {
		for _, traits := range [][]trait{nil, {watchdog}} {
			found, err := sequences.Replay(t, subjectChoosing(longestSoFar, traits...), sequences.DefaultBounds(), "Seq:"+steps)
			require.NoError(t, err)
			found.Require(t, verdict.Broken, oracle.NoOrphan)
			require.Equal(t, trace.OutlivesOwner, conflictOf(found), steps)
		}
	}
}

func TestSearchFindsAnInheritedTTL(t *testing.T) {
	testlevel.Long(t)
	found := sequences.Explore(t, subjectChoosing(longestSoFar), smallestFor("a1.try-long,a1.unlock,a1.try"), nil)
	found.Require(t, verdict.Broken, oracle.NoOrphan)
	require.Equal(t, trace.OutlivesOwner, conflictOf(found.Report))
}

func TestLongerLeasesThatAreNotInherited(t *testing.T) {
	for name, choose := range map[string]ttlChoice{
		"a margin":          func(ttl, _ time.Duration) time.Duration { return ttl + 15*time.Second },
		"a factor":          func(ttl, _ time.Duration) time.Duration { return 3 * ttl },
		"a constant":        func(_, _ time.Duration) time.Duration { return 30 * time.Second },
		"a changing margin": func(ttl, longest time.Duration) time.Duration { return ttl + longest/10 },
	} {
		subject := subjectChoosing(choose)
		found, err := sequences.Replay(t, subject, sequences.DefaultBounds(), "Seq:a1.try-long,a1.unlock,a1.try")
		require.NoError(t, err)
		require.NotEqual(t, trace.OutlivesOwner, conflictOf(found), name)
	}
}

// A reentrant lock need not shorten the key that it already has.
func TestOldKeyMayKeepItsTTL(t *testing.T) {
	found, err := sequences.Replay(t, subjectWith(reentrant), sequences.DefaultBounds(), "Seq:a1.try-long,a1.try,a1.unlock")
	require.NoError(t, err)
	require.Equal(t, verdict.Holds, found.Verdict, found)
}
