//go:build unix && long

package realredis

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
)

// WatchDelays pings a server until stop is called. isLate reports whether this process or the server has been held up
// for longer than the limit.
func WatchDelays(client redis.UniversalClient, limit time.Duration) (isLate func() bool, stop func()) {
	delays, stopMeasuring := measureDelays()
	ping := func() {
		defer delays.replied(time.Now())
		client.Ping(context.Background())
	}
	client.Ping(context.Background()) // connects
	ctx, cancel := context.WithCancel(context.Background())
	go func() {
		for ; ctx.Err() == nil; time.Sleep(heartbeat) {
			ping()
		}
	}()
	isLate = func() bool {
		ping() // the server may be held up right now
		return delays.exceed(limit, limit)
	}
	return isLate, func() {
		cancel()
		stopMeasuring()
	}
}

// StartSentinelWith is like StartSentinel, but it starts n replicas and passes args to them and to the primary, so that
// a setting survives a restart. Sentinel may promote any of the replicas, so the field Replica is nil.
func StartSentinelWith(t *testing.T, n int, args ...string) (s *Sentinel, replicas []*Server) {
	t.Helper()
	s = &Sentinel{t: t, Primary: Start(t, args...)}
	for range n {
		replicas = append(replicas, startReplica(t, s.Primary, args...))
	}
	for range 3 {
		s.Sentinels = append(s.Sentinels, startSentinel(t, s.Primary))
	}
	for _, sentinel := range s.Sentinels {
		sentinel.await(info("sentinel"), fmt.Sprintf("status=ok,address=%s,slaves=%d,sentinels=3", s.Primary.Addr(), n))
	}
	return s, replicas
}
