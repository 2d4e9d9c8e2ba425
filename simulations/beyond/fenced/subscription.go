package fenced

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"
)

// subscription is the Pub/Sub channel on which unlock.lua wakes one waiter. The first sleep
// opens it, so a process that finds the lock free does not subscribe.
type subscription struct {
	client  redis.UniversalClient
	channel string
	pubsub  *redis.PubSub

	// events receives the confirmation of the subscription, and then one message per wake-up.
	events <-chan any
	// confirmed must be true before the waiter joins the queue, or it could miss its wake-up.
	confirmed bool
}

func (l *Lock) newSubscription(lease *lease) *subscription {
	return &subscription{client: l.client, channel: key(l.name) + ":" + lease.token}
}

// sleep returns when the waiter is woken, when its next request is due, or when ctx ends.
// The confirmation wakes the waiter, too: the lock may have been released before it.
func (s *subscription) sleep(ctx context.Context, due time.Time) error {
	s.listen(ctx)
	if !time.Now().Before(due) {
		return ctx.Err()
	}
	select {
	case _, open := <-s.events:
		if !open {
			return redis.ErrClosed
		}
		s.confirmed = true
	case <-time.After(time.Until(due)):
	case <-ctx.Done():
	}
	return ctx.Err()
}

// listen subscribes at its first call. Later calls look for the confirmation, because on a
// slow network every request is overdue, and sleep never waits for an event.
func (s *subscription) listen(ctx context.Context) {
	if s.pubsub == nil {
		s.pubsub = s.client.Subscribe(ctx, s.channel)
		s.events = s.pubsub.ChannelWithSubscriptions()
	} else if len(s.events) > 0 {
		s.confirmed = true
	}
}

func (s *subscription) close() {
	if s.pubsub != nil {
		_ = s.pubsub.Close()
	}
}
