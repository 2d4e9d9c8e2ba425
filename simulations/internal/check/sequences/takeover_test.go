package sequences_test

import (
	"context"
	"crypto/rand"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/preflight"
	"redislocklab/simulations/internal/check/sequences"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/locks"
)

const takeAfterDeadline = `
local clock = redis.call("TIME")
local now = clock[1] * 1000 + math.floor(clock[2] / 1000)
local ends = tonumber(redis.call("HGET", KEYS[1], "ends"))
if ends and now <= ends then return 0 end
redis.call("HSET", KEYS[1], "owner", ARGV[1], "ends", string.format("%d", now + ARGV[2]))
redis.call("PEXPIRE", KEYS[1], ARGV[2] + 60000)
return 1`

const releaseOwnHash = `if redis.call("HGET", KEYS[1], "owner") == ARGV[1] then return redis.call("DEL", KEYS[1]) end return 0`

// deadlineLock stores the deadline of its lease in its key, which expires a minute later.
type deadlineLock struct {
	client     redis.UniversalClient
	key, token string
	releases   int // is how many more calls of Unlock send the release
}

func (l *deadlineLock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	token := rand.Text()
	acquired, err := l.client.Eval(ctx, takeAfterDeadline, []string{l.key}, token, ttl.Milliseconds()).Bool()
	if acquired {
		l.token = token
	}
	return acquired, err
}

func (l *deadlineLock) Unlock(ctx context.Context) error {
	if l.releases == 0 {
		return nil
	}
	l.releases--
	return l.client.Eval(ctx, releaseOwnHash, []string{l.key}, l.token).Err()
}

func deadlineSubject(releases int) locks.Subject {
	return locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
		return &deadlineLock{client: client, key: "lock:{" + name + "}", releases: releases}
	}}
}

func TestOldHolderIsNotBlamedForARivalsLostReply(t *testing.T) {
	found, err := sequences.Replay(t, deadlineSubject(100), sequences.DefaultBounds(), "Seq:b1.try,wait,a1.try-noreply,b1.unlock")
	require.NoError(t, err)
	require.Equal(t, verdict.Holds, found.Verdict, found)
}

// This lock releases only once, because the sequences demand a release only from a lock whose first Unlock works.
func TestKeyThatOutlivesItsLeaseMustStillBeReleased(t *testing.T) {
	for name, steps := range map[string]string{
		"without a rival":                        "b1.try,b1.unlock",
		"a rival loses a reply during the lease": "b1.try,a1.try-noreply,b1.unlock",
	} {
		t.Run(name, func(t *testing.T) {
			found, err := sequences.Replay(t, deadlineSubject(1), sequences.DefaultBounds(), "Seq:b1.try,b1.unlock,"+steps)
			require.NoError(t, err)
			found.Require(t, verdict.Broken, oracle.NoOrphan)
			require.Equal(t, trace.NotReleased, conflictOf(found))
		})
	}
}

func TestKeyThatIsNeverReleasedFailsBeforeTheSequences(t *testing.T) {
	said := preflight.Check(t, deadlineSubject(0)).Said
	require.NotNil(t, said)
	require.Equal(t, verdict.Broken, said.Verdict, said)
}
