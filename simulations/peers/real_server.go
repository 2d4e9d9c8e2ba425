//go:build unix

package peers

import (
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/redis/rueidis"

	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/locks"
)

// startServer starts a redis-server for a race, or two if the race has a failover. It also returns the lease for them.
// Without the program redis-server, t is skipped.
func startServer(t *testing.T, race world.Scenario) (lease time.Duration, server realredis.Redis) {
	if race.OwnServers {
		pair := realredis.StartPair(t)
		return time.Minute, realredis.Redis{Connect: pair.Client, Detach: pair.Detach, Failover: pair.Failover}
	}
	single := realredis.Start(t)
	return realredis.Lease(race), realredis.Redis{Connect: func() redis.UniversalClient { return single.Client() }}
}

// runOnServer runs a race on a redis-server that it starts. Without the program redis-server, t is skipped.
func (c column) runOnServer(t *testing.T, race world.Scenario) verdict.Report {
	t.Helper()
	lease, server := startServer(t, race)
	ttl := lease
	if race.Renews { // dead-connection
		ttl /= 2
	}
	c.New = func(client redis.UniversalClient, name string) locks.Locker {
		lock := NewRueidislock(rueidis.ClientOption{}, name)
		lock.Options.ClientBuilder = bridgeWithTracking(client.(*redis.Client))
		if err := lock.open(ttl); err != nil { // before the race begins
			t.Fatal(err)
		}
		t.Cleanup(lock.Close)
		return lock
	}
	return playInTime(t, race, c.Subject, lease, server)
}
