package userlock

import (
	"context"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/judge"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/verdict"
)

// member refreshes a key of its own from its first acquisition on. If it leaks, it also keeps renewing the lock.
type member struct {
	*scriptedLock
	leaks, beats bool
}

func (l *member) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	acquired, err := l.scriptedLock.TryLock(ctx, ttl)
	if acquired && !l.beats {
		l.beats = true
		go l.beat(l.token)
	}
	return acquired, err
}

func (l *member) beat(token string) {
	for ctx := context.Background(); l.client.Set(ctx, "alive", 1, time.Minute).Err() == nil; time.Sleep(3100 * time.Millisecond) {
		if l.leaks {
			_ = l.run(ctx, "Eval", ifOwner+"return 1", token)
		}
	}
}

func TestAHeartbeatMayOutlastUnlockButARenewalMayNot(t *testing.T) {
	for leaks, want := range map[bool]verdict.Verdict{false: verdict.Holds, true: verdict.Broken} {
		s := sessionFor(t, "", judge.NoOrphan)
		s.subject = locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
			return &member{scriptedLock: &scriptedLock{client: client, key: "lock:{" + name + "}", stop: func() {}}, leaks: leaks}
		}}
		s.Race, s.Bounds.Actors = "after-unlock", 1
		for _, found := range []Finding{concludeWithoutRules(s).Last(), s.explore(explorationOf(s.Bounds))} {
			require.Equal(t, want, found.Verdict, "%s: %s", found.Step, found.Run)
		}
	}
}
