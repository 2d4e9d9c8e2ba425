//go:build unix && long

package realredis_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/realredis"
	renewal "redislocklab/stage5_renewal"
)

// holdThrough calls fail while it holds a lock, and then works until the first lease would have expired.
func holdThrough(t *testing.T, client redis.UniversalClient, ttl time.Duration, fail func()) error {
	return renewal.WithLock(t.Context(), client, "job", ttl, 0, func(held context.Context) error {
		outlived := time.After(ttl + ttl/10)
		fail()
		select {
		case <-held.Done():
		case <-outlived:
		}
		return nil
	})
}

// The outage begins at the worst moment, just before a renewal, and lasts for half of the TTL.
func TestOutageOfHalfTheTTL(t *testing.T) {
	t.Parallel()
	const ttl = 30 * time.Second
	for name, outage := range map[string]struct{ begin, end func(*realredis.Server) }{
		"restart":      {(*realredis.Server).Kill, (*realredis.Server).Restart},
		"unresponsive": {(*realredis.Server).Pause, (*realredis.Server).Continue},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			server := realredis.Start(t, persistent...)
			client := autoClose(t, redis.NewClient(&redis.Options{Addr: server.Addr()}))
			require.NoError(t, holdThrough(t, client, ttl, func() {
				time.Sleep(ttl/3 - ttl/100)
				outage.begin(server)
				time.Sleep(ttl / 2)
				outage.end(server)
			}))
		})
	}
}

// The primary and the client's Sentinel stop responding together, as they do if they share a machine. The lease can
// survive only because StartSentinel lowers down-after-milliseconds.
func TestOutageOfThePrimaryAndASentinel(t *testing.T) {
	t.Parallel()
	require.Equal(t, "time.Second", documented(t, "- \\*\\*Sentinel.*?`ReadTimeout: (.*?)`"))
	const ttl = 30 * time.Second
	for readTimeout, want := range map[time.Duration]error{0: renewal.ErrLost, time.Second: nil} { // 0 is the default
		t.Run(fmt.Sprint(readTimeout), func(t *testing.T) {
			t.Parallel()
			s := realredis.StartSentinel(t)
			options := &redis.FailoverOptions{MasterName: "m", ReadTimeout: readTimeout}
			for _, sentinel := range s.Sentinels {
				options.SentinelAddrs = append(options.SentinelAddrs, sentinel.Addr())
			}
			client, replica := autoClose(t, redis.NewFailoverClient(options)), autoClose(t, s.Replica.Client())
			err := holdThrough(t, client, ttl, func() {
				require.Eventually(t, func() bool { return replica.Exists(t.Context(), "lock:{job}").Val() == 1 }, limit, tick)
				subscribedSentinel(t, s).Pause()
				s.Primary.Pause()
			})
			require.ErrorIs(t, err, want)
		})
	}
}

// documentedFailover returns a setting's default in milliseconds, and the TTL that the manual advises for it.
func documentedFailover(t *testing.T, setting string) (milliseconds string, ttl time.Duration) {
	row := setting + "` \\| "
	ttl, err := time.ParseDuration(documented(t, row+`\d+ ms \| (\d+)`) + "s")
	require.NoError(t, err)
	return documented(t, row+`(\d+) ms`), ttl
}

// The lab's short failover-timeout stays, because with the default a split vote would fail the test by chance.
func TestOutageWithSentinelsDefault(t *testing.T) {
	t.Parallel()
	const setting = "down-after-milliseconds"
	milliseconds, ttl := documentedFailover(t, setting)
	s := realredis.StartSentinel(t)
	options := &redis.FailoverOptions{MasterName: "m", ReadTimeout: time.Second}
	for _, sentinel := range s.Sentinels {
		require.NoError(t, autoClose(t, sentinel.Client()).Do(t.Context(), "SENTINEL", "SET", "m", setting, milliseconds).Err())
		options.SentinelAddrs = append(options.SentinelAddrs, sentinel.Addr())
	}
	require.NoError(t, holdThrough(t, autoClose(t, redis.NewFailoverClient(options)), ttl, func() {
		time.Sleep(ttl/3 - ttl/100)
		s.Primary.Kill()
	}))
}

func TestOutageWithClustersDefault(t *testing.T) {
	t.Parallel()
	const setting = "cluster-node-timeout"
	milliseconds, ttl := documentedFailover(t, setting)
	c := realredis.StartCluster(t, true)
	servers := slices.Concat(c.Primaries, c.Replicas)
	var addrs []string
	for _, server := range servers {
		require.NoError(t, autoClose(t, server.Client()).ConfigSet(t.Context(), setting, milliseconds).Err())
		addrs = append(addrs, server.Addr())
	}
	client := autoClose(t, advisedClusterClient(addrs))
	primary, err := client.MasterForKey(t.Context(), "lock:{job}")
	require.NoError(t, err)
	require.NoError(t, holdThrough(t, client, ttl, func() {
		time.Sleep(ttl/3 - ttl/100)
		servers[slices.Index(addrs, primary.Options().Addr)].Pause() // a hang delays the client more than a crash
	}))
}

// The lock's own primary stays healthy, while another one hangs and has no replica.
func TestOutageOfAnotherShard(t *testing.T) {
	t.Parallel()
	const setting, ttl = "cluster-require-full-coverage", 15 * time.Second
	for value, want := range map[string]error{"yes": renewal.ErrLost, "no": nil} {
		t.Run(value, func(t *testing.T) {
			t.Parallel()
			c := realredis.StartCluster(t, false)
			var addrs []string
			for _, server := range c.Primaries {
				admin := autoClose(t, server.Client())
				require.Equal(t, "yes", admin.ConfigGet(t.Context(), setting).Val()[setting], "the default")
				require.NoError(t, admin.ConfigSet(t.Context(), setting, value).Err())
				addrs = append(addrs, server.Addr())
			}
			client := autoClose(t, advisedClusterClient(addrs))
			own, err := client.MasterForKey(t.Context(), "lock:{job}")
			require.NoError(t, err)
			other := c.Primaries[(slices.Index(addrs, own.Options().Addr)+1)%len(addrs)]
			require.ErrorIs(t, holdThrough(t, client, ttl, other.Pause), want)
			require.Equal(t, want != nil, redis.IsClusterDownError(own.Get(t.Context(), "lock:{job}").Err()))
		})
	}
}

// advisedClusterClient returns a client with the options that the manual advises.
func advisedClusterClient(addrs []string) *redis.ClusterClient {
	return redis.NewClusterClient(&redis.ClusterOptions{
		Addrs: slices.Clone(addrs), ClusterStateReloadInterval: time.Second, ReadTimeout: time.Second,
	})
}

// subscribedSentinel returns the Sentinel from which the only client expects the news of a failover.
func subscribedSentinel(t *testing.T, s *realredis.Sentinel) (found *realredis.Server) {
	require.Eventually(t, func() bool {
		for _, sentinel := range s.Sentinels {
			if strings.Contains(autoClose(t, sentinel.Client()).ClientList(t.Context()).Val(), "flags=P") {
				found = sentinel
			}
		}
		return found != nil
	}, limit, 100*time.Millisecond)
	return found
}
