package blocking

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"
)

// run runs a script that uses several keys. It returns the reply and the time
// at which the script was last sent. Redis Cluster refuses such a script while
// it is moving the keys to another node, so run retries until ctx is done or
// limit has elapsed.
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
			return reply, sent // the reply's error explains why
		}
	}
}

// slotMoves reports whether err means that the script's keys are moving to
// another node. That includes a redirection, which a Cluster client returns
// once it has used up its own attempts.
func (l *Lock) slotMoves(err error) bool {
	_, cluster := l.client.(*redis.ClusterClient)
	redirection := redis.HasErrorPrefix(err, "MOVED") || redis.HasErrorPrefix(err, "ASK")
	clientGaveUp := cluster && redirection
	return redis.HasErrorPrefix(err, "TRYAGAIN") || clientGaveUp
}
