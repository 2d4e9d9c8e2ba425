//go:build unix && long

package realredis

import (
	"context"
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

var StartSentinelWith = startSentinelWith
