//go:build unix && long

package realredis_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond/fenced"
	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/realredis"
)

// documentedMinReplicas returns the arguments of a server with the setting that the page advises.
func documentedMinReplicas(t *testing.T) []string {
	return strings.Fields("--" + documented(t, "`(min-replicas-to-write \\d+)`"))
}

// awaitInfo waits until the server's INFO contains all the parts. After a long pause, Sentinel does nothing for 30 seconds.
func awaitInfo(t *testing.T, server *realredis.Server, parts ...string) {
	t.Helper()
	client := autoClose(t, server.Client())
	matches := func() bool { return containsAll(client.Info(t.Context()).Val(), parts...) }
	require.Eventually(t, matches, time.Minute, 10*tick, "INFO lacks one of %q", parts)
}

// crashPrimary kills the primary. It returns the new one when all Sentinels and the other replicas have switched to it.
func crashPrimary(t *testing.T, s *realredis.Sentinel, replicas []*realredis.Server) (promoted *realredis.Server) {
	s.Primary.Kill()
	var sentinels []*redis.Client
	for _, sentinel := range s.Sentinels {
		sentinels = append(sentinels, autoClose(t, sentinel.Client()))
	}
	require.Eventually(t, func() bool {
		for _, promoted = range replicas {
			disagrees := func(sentinel *redis.Client) bool {
				return !strings.Contains(sentinel.Info(t.Context()).Val(), "status=ok,address="+promoted.Addr())
			}
			if !slices.ContainsFunc(sentinels, disagrees) {
				return true
			}
		}
		return false
	}, 2*limit, 10*tick, "the Sentinels have not agreed on a new primary")
	for _, replica := range replicas {
		if replica != promoted {
			awaitInfo(t, replica, fmt.Sprint("master_port:", promoted.Port), "master_link_status:up")
		}
	}
	return promoted
}

// The holder acquires its lock after the failover, so even a primary that has kept every write doesn't know about it.
func TestDocumentedOldPrimaryAdmitsOnlyAnUnprotectedDirectClient(t *testing.T) {
	t.Parallel()
	for name, protected := range map[string]bool{"default": false, "min-replicas-to-write": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			ctx, args := t.Context(), persistent
			if protected {
				args = slices.Concat(args, documentedMinReplicas(t))
			}
			s, replicas := realredis.StartSentinelWith(t, 2, args...)
			viaSentinel := autoClose(t, s.Client())
			require.NoError(t, viaSentinel.Ping(ctx).Err()) // this client has known the old primary
			crashPrimary(t, s, replicas)
			holder := fenced.New(autoClose(t, s.Client()), "order")
			require.NoError(t, holder.Lock(within(t, limit), time.Hour))
			require.Eventually(t, func() bool { return viaSentinel.Ping(ctx).Err() == nil }, limit, tick)

			for _, sentinel := range s.Sentinels { // now and then, they demote the old primary within a second
				sentinel.Pause()
			}
			s.Primary.Restart()
			restarted := time.Now()
			awaitInfo(t, s.Primary, "\nloading:0", "role:master")
			second := fenced.New(autoClose(t, s.Primary.Client()), "order")
			acquired, err := second.TryLock(ctx, time.Hour)
			require.Equal(t, !protected, acquired, "whether the lock has a second holder")
			if protected {
				require.ErrorContains(t, err, "NOREPLICAS")
			} else {
				require.Equal(t, holder.FencingToken(), second.FencingToken())
				require.NoError(t, second.Unlock(ctx))
			}
			for _, sentinel := range s.Sentinels {
				sentinel.Continue()
			}

			require.False(t, contract.Takes(t, fenced.New(viaSentinel, "order"), time.Hour))
			awaitInfo(t, s.Primary, "role:slave")
			t.Logf("the old primary became a replica after %.1f s", time.Since(restarted).Seconds())
			require.NoError(t, holder.Unlock(ctx), "the holder notices nothing")
		})
	}
}

func TestDocumentedMinReplicasRefusesWritesAfterAFailoverToTheOnlyReplica(t *testing.T) {
	t.Parallel()
	s, replicas := realredis.StartSentinelWith(t, 1, documentedMinReplicas(t)...)
	promoted := autoClose(t, crashPrimary(t, s, replicas).Client())
	_, err := fenced.New(promoted, "order").TryLock(t.Context(), time.Hour)
	require.ErrorContains(t, err, "NOREPLICAS")
}
