package examine_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/examine"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

// lockForRealServer returns a correct lock that the embedded Redis can't acquire, because its script has a header. key is a
// statement that may change its key.
func lockForRealServer(t *testing.T, key string) userlock.Lock {
	const acquire = `"#!lua\nreturn redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) and 1 or 0"`
	return lockInGo(t,
		key+"; return l.c.Eval(ctx, "+acquire+", []string{l.key}, l.token, ttl.Milliseconds()).Bool()",
		key+`; return l.c.Eval(ctx, "`+examine.ReleaseScript+`", []string{l.key}, l.token).Err()`)
}

func TestKeyThatTheJudgeCannotLearn(t *testing.T) {
	testlevel.Long(t)
	t.Setenv("REDIS_URL", "redis://"+realredis.Start(t).Addr())
	requirePass := func(t *testing.T, lock userlock.Lock) {
		lock.Race = "misdelete"
		last := concludeLock(t, lock).Last()
		require.True(t, last.OnServer)
		require.Equal(t, verdict.Holds, last.Verdict, "%s%s", last.Reason, last.Story)
	}
	t.Run("the assumed key", func(t *testing.T) { requirePass(t, lockForRealServer(t, "")) })

	t.Run("another key", func(t *testing.T) {
		lock := lockForRealServer(t, `l.key = strings.NewReplacer("{", "", "}", "").Replace(l.key)`)
		c := concludeLock(t, lock)
		require.Equal(t, verdict.NotJudged, c.Verdict)
		require.Regexp(t, `lock:\{NAME\}.*Subject.Key`, c.Reason, "a replay prints only the reason")
		require.Regexp(t, "Subject.*Key", adviceOf(c))
		require.NotContains(t, c.Reason+adviceOf(c), "REDIS_URL")

		const subject = `package lock
import ("github.com/redis/go-redis/v9"; "redislocklab/simulations/locks")
func Subject() locks.Subject {
	return locks.Subject{
		New: func(client redis.UniversalClient, name string) locks.Locker { return New(client, name) },
		Key: func(name string) string { return "lock:" + name },
	}
}`
		require.NoError(t, os.WriteFile(filepath.Join(lock.Folder, "subject.go"), []byte(subject), 0o600))
		requirePass(t, lock)
	})

	t.Run("a key without the name", func(t *testing.T) {
		c := concludeLock(t, lockForRealServer(t, `l.key = "stock"`))
		require.Equal(t, verdict.NotJudged, c.Verdict)
		require.Contains(t, c.Reason, `"stock" lacks the lock's name`)
		require.NotContains(t, adviceOf(c), "REDIS_URL=")
	})
}
