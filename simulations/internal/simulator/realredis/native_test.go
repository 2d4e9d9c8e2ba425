//go:build unix && long

package realredis_test

import (
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond"
	"redislocklab/simulations/beyond/native"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/locks"
)

// skipWithoutDelex skips a test of the lock native if the server does not have DELEX.
func skipWithoutDelex(t *testing.T, subject locks.Subject, connect func() redis.UniversalClient) {
	t.Helper()
	if subject.Name != "native" {
		return
	}
	client := autoClose(t, connect())
	if err := client.Do(t.Context(), "DELEX", "lock:{lab-no-such-key}", "IFEQ", "").Err(); redis.HasErrorPrefix(err, "unknown command") {
		t.Skipf("not measured: redis-server %s has no DELEX", version(t, client))
	}
}

func version(t *testing.T, client redis.UniversalClient) string {
	info, err := client.InfoMap(t.Context(), "server").Result()
	require.NoError(t, err)
	return info["Server"]["redis_version"]
}

// Native fulfils the contract on a server with DELEX, and needs two rights.
func TestNative(t *testing.T) {
	t.Parallel()
	skipWithoutDelex(t, beyond.Subjects()[2], asRedis(realredis.Start(t)).Connect)
	testRights(t, "~lock:* +set +delex", nativeIndex, nativeIndex+1)
}

// Without DELEX, TryLock returns an error, and a race gives this reason instead of a verdict.
func TestNativeOnAnOlderServer(t *testing.T) {
	t.Parallel()
	url, observer := userServer(t)
	taken, err := native.New(observer, "new").TryLock(t.Context(), lease)
	if err == nil {
		require.True(t, taken)
		t.Skipf("redis-server %s has DELEX", version(t, observer))
	}
	require.Equal(t, native.ErrNoDelex, err)
	requireUntouched(t, observer)
	output, err := raceCommand(t, url, "misdelete", beyond.Subjects()[2].Name).CombinedOutput()
	require.Error(t, err)
	require.Contains(t, string(output), "the server refuses DELEX: unknown command")
	requireUntouched(t, observer)
}
