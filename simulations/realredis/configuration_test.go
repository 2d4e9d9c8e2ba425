//go:build unix && long

package realredis_test

import (
	"context"
	"os"
	"regexp"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/realredis"
	renewal "redislocklab/stage5_renewal"
)

// documented returns what the pattern's group matches in redis-configuration.md. The Chinese page must agree.
func documented(t *testing.T, pattern string) string {
	find := func(name string) string {
		page, err := os.ReadFile("../docs/" + name)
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
