package renewal

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"
)

// untilMoved repeats a script with several keys while a Cluster moves their slot to another node:
// Redis does not execute it then. It gives up when ctx ends, and after one ttl.
func (l *Lock) untilMoved(ctx context.Context, ttl time.Duration, run func() *redis.Cmd) *redis.Cmd {
	for end := time.Now().Add(ttl); ; {
		cmd := run()
		if !l.slotMoves(cmd.Err()) {
			return cmd
		}
		select {
		case <-time.After(retryDelay(ttl)):
		case <-ctx.Done():
		}
		if ctx.Err() != nil || !time.Now().Before(end) {
			return cmd // whose error says why
		}
	}
}

// slotMoves reports whether err is the reply to a script whose keys are moving. A Cluster client
// also returns a redirection, if it has used up its attempts before.
func (l *Lock) slotMoves(err error) bool {
	_, cluster := l.client.(*redis.ClusterClient)
	return redis.HasErrorPrefix(err, "TRYAGAIN") ||
		cluster && (redis.HasErrorPrefix(err, "MOVED") || redis.HasErrorPrefix(err, "ASK"))
}
