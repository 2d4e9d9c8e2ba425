package blocking

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"
)

// This file sends the scripts that acquire and release the lock.

// request returns 0 if the lock is ours now, and otherwise how long another still holds it.
// With queue, it also joins the queue of waiters that Unlock wakes.
func (l *Lock) request(ctx context.Context, lease *lease, queue bool) (left time.Duration, err error) {
	ms, err := l.untilMoved(ctx, lease.ttl, func() *redis.Cmd {
		return lock.Run(ctx, l.client, l.keys(), lease.token, lease.ttl.Milliseconds(), queue)
	}).Int64()
	return time.Duration(ms) * time.Millisecond, explain(err)
}

// release deletes the key if it is ours, leaves the queue, and stores a receipt, which lasts
// as long as the client may send this again: one TTL, and at least a second.
func (l *Lock) release(ctx context.Context, lease *lease) (deleted int64, err error) {
	limit := max(lease.ttl, time.Second)
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), limit)
	defer cancel()
	keys := append(l.keys(), key(l.name)+":"+lease.token)
	return l.untilMoved(ctx, limit, func() *redis.Cmd {
		return unlock.Run(ctx, l.client, keys, lease.token, limit.Milliseconds())
	}).Int64()
}

func (l *Lock) keys() []string { return []string{key(l.name), key(l.name) + ":waiters"} }

// untilMoved repeats a script with several keys while a Cluster moves their slot to another node:
// Redis does not execute it then. It gives up when ctx ends, and after one ttl.
func (l *Lock) untilMoved(ctx context.Context, ttl time.Duration, run func() *redis.Cmd) *redis.Cmd {
	for end := time.Now().Add(ttl); ; {
		cmd := run()
		if !l.slotMoves(cmd.Err()) {
			return cmd
		}
		select {
		case <-time.After(min(ttl/10, 100*time.Millisecond)):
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
