package blocking

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"
)

// run runs a script with several keys, and returns its reply and when it was last sent. While a
// Cluster moves the keys to another node, Redis does not execute the script, and run repeats it.
// It gives up when ctx ends, and after limit.
func (l *Lock) run(
	ctx context.Context, limit time.Duration, script *redis.Script, keys []string, args ...any,
) (reply *redis.Cmd, sent time.Time) {
	end := time.Now().Add(limit)
	for {
		sent = time.Now()
		reply = script.Run(ctx, l.client, keys, args...)
		if !l.slotMoves(reply.Err()) {
			return reply, sent
		}
		select {
		case <-time.After(retryDelay(limit)):
		case <-ctx.Done():
		}
		if ctx.Err() != nil || !time.Now().Before(end) {
			return reply, sent // the error of the reply says why
		}
	}
}

// slotMoves reports whether err is the reply to a script whose keys are moving. A Cluster client
// also returns a redirection, if it has used up its attempts before.
func (l *Lock) slotMoves(err error) bool {
	_, cluster := l.client.(*redis.ClusterClient)
	redirection := redis.HasErrorPrefix(err, "MOVED") || redis.HasErrorPrefix(err, "ASK")
	clientGaveUp := cluster && redirection
	return redis.HasErrorPrefix(err, "TRYAGAIN") || clientGaveUp
}
