//go:build unix && long

package realredis_test

import (
	"context"
	"os"
	"regexp"
	"strconv"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/realredis"
	setnx "redislocklab/stage1_setnx"
	lua "redislocklab/stage3_lua"
	renewal "redislocklab/stage5_renewal"
)

// documented returns what the pattern's group matches in redis-configuration.md. The Chinese page must agree.
func documented(t *testing.T, pattern string) string {
	find := func(name string) string {
		page, err := os.ReadFile("../../../docs/" + name)
		require.NoError(t, err)
		match := regexp.MustCompile(pattern).FindSubmatch(page)
		require.NotNil(t, match, "%s has nothing that matches %s", name, pattern)
		return string(match[1])
	}
	english := find("redis-configuration.md")
	require.Equal(t, english, find("redis-configuration.zh-CN.md"))
	return english
}

// A new user starts with all channels on Redis 6.2 and with none on Redis 7. The setting lets one server act as both.
func TestDocumentedUserGetsOnlyTheChannelsOfLocks(t *testing.T) {
	t.Parallel()
	for _, channels := range []string{"allchannels", "resetchannels"} {
		t.Run(channels, func(t *testing.T) {
			s := realredis.Start(t, "--acl-pubsub-default", channels)
			createUser(t, autoClose(t, s.Client()), "locker", documentedRights(t))
			locker := autoClose(t, redis.NewClient(&redis.Options{Addr: s.Addr(), Username: "locker", Password: "password"}))
			require.NoError(t, locker.Publish(t.Context(), "lock:{order}:token", "").Err())
			err := locker.Publish(t.Context(), "other", "").Err()
			require.True(t, redis.IsPermissionError(err), err)
		})
	}
}

// With the default interval of a minute, the client would still use the dead primary when the wait is over.
func TestDocumentedClusterClientFindsTheNewPrimary(t *testing.T) {
	t.Parallel()
	require.Equal(t, "time.Second", documented(t, "`ClusterStateReloadInterval: (.*?)`"))
	c := realredis.StartCluster(t, true)
	options := &redis.ClusterOptions{ClusterStateReloadInterval: time.Second}
	for _, s := range c.Primaries {
		options.Addrs = append(options.Addrs, s.Addr())
	}
	client := autoClose(t, redis.NewClusterClient(options))
	lockAndUnlock := func(name string) error {
		return renewal.WithLock(t.Context(), client, name, limit, limit, func(context.Context) error { return nil })
	}
	require.NoError(t, lockAndUnlock("before")) // the client now knows the old primaries
	c.Detach("lock:{after}")
	c.Failover()
	require.NoError(t, lockAndUnlock("after"))
}

// The lab's servers fail over much sooner than Redis does by default, so the page must give both values.
func TestDocumentedFailoverSettings(t *testing.T) {
	t.Parallel()
	const downAfter, nodeTimeout = "down-after-milliseconds", "cluster-node-timeout"
	ctx, plain := t.Context(), realredis.Start(t)
	defaultOf := func(setting string) string { return documented(t, setting+"` \\| (\\d+) ms") }
	lowered := documented(t, `(?:test servers|测试服务器)\D+(\d+) ms`)

	sentinel := autoClose(t, redis.NewSentinelClient(&redis.Options{Addr: realredis.StartSentinel(t).Sentinels[0].Addr()}))
	require.NoError(t, sentinel.Monitor(ctx, "plain", "127.0.0.1", strconv.Itoa(plain.Port), "2").Err())
	require.Equal(t, defaultOf(downAfter), sentinel.Master(ctx, "plain").Val()[downAfter])
	require.Equal(t, lowered, sentinel.Master(ctx, "m").Val()[downAfter])

	nodeTimeoutOf := func(s *realredis.Server) string {
		return autoClose(t, s.Client()).ConfigGet(ctx, nodeTimeout).Val()[nodeTimeout]
	}
	require.Equal(t, defaultOf(nodeTimeout), nodeTimeoutOf(plain))
	require.Equal(t, lowered, nodeTimeoutOf(realredis.StartCluster(t, false).Primaries[0]))
}

func TestDocumentedFlushGivesTwoHolders(t *testing.T) {
	t.Parallel()
	client := autoClose(t, realredis.Start(t).Client())
	err := renewal.WithLock(t.Context(), client, "order", time.Minute, 0, func(first context.Context) error {
		require.NoError(t, client.Do(first, documented(t, "`(FLUSH.*?)`")).Err())
		require.NoError(t, renewal.WithLock(t.Context(), client, "order", time.Minute, 0, func(context.Context) error {
			return first.Err() // the first holder knows nothing yet
		}))
		return nil
	})
	require.ErrorIs(t, err, renewal.ErrLost)
	require.ErrorContains(t, err, "the key was gone")
}

func TestDocumentedFlushShowsAtUnlockWithoutRenewals(t *testing.T) {
	t.Parallel()
	client, ctx := autoClose(t, realredis.Start(t).Client()), t.Context()
	lock := lua.New(client, "order")
	require.True(t, contract.Takes(t, lock, time.Minute))
	require.NoError(t, client.Do(ctx, documented(t, "`(FLUSH.*?)`")).Err())
	require.ErrorIs(t, lock.Unlock(ctx), lua.ErrNotHeld)
}

// A client that hasn't heard of the failover yet acquires a lock on the old primary.
func TestDocumentedPauseKeepsAPlannedFailoverFromLosingALock(t *testing.T) {
	t.Parallel()
	for name, pauses := range map[string]bool{"paused": true, "not paused": false} {
		t.Run(name, func(t *testing.T) {
			s, ctx := realredis.StartSentinel(t), t.Context()
			for _, sentinel := range s.Sentinels { // the failover must be the planned one
				require.NoError(t, autoClose(t, sentinel.Client()).Do(ctx, "SENTINEL", "SET", "m", "down-after-milliseconds", 60_000).Err())
			}
			old := autoClose(t, redis.NewClient(&redis.Options{Addr: s.Primary.Addr(), MaxRetries: -1, ReadTimeout: 2 * time.Second}))
			promoted, sentinel := autoClose(t, s.Replica.Client()), autoClose(t, s.Sentinels[0].Client())
			acquires := func(client redis.UniversalClient, name string) bool {
				acquired, _ := setnx.New(client, name).TryLock(ctx, time.Minute)
				return acquired
			}
			require.True(t, acquires(old, "before"))
			if pauses {
				require.NoError(t, old.Do(ctx, "CLIENT", "PAUSE", documented(t, `CLIENT PAUSE (\d+) WRITE`), "WRITE").Err())
			}
			const poll = 50 * time.Millisecond
			require.Eventually(t, func() bool { return promoted.Exists(ctx, "lock:{before}").Val() == 1 }, limit, poll)
			require.Eventually(t, func() bool { return sentinel.Do(ctx, "SENTINEL", "FAILOVER", "m").Err() == nil }, limit, poll)
			require.Eventually(t, func() bool { return acquires(promoted, "during") }, limit, poll)

			require.False(t, acquires(promoted, "before"))
			require.Equal(t, !pauses, acquires(old, "during"), "whether the lock has a second holder")
		})
	}
}
