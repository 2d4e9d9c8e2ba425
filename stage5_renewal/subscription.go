package renewal

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"
)

// subscription is the Pub/Sub channel on which unlock.lua wakes one waiter. The first sleep
// opens it, so a process that finds the lock free does not subscribe.
//
// It needs a connection of its own, which can hang while requests still work. So other goroutines
// open and close it, and the waiter never waits for them.
type subscription struct {
	client  redis.UniversalClient
	channel string
	cancel  context.CancelFunc // ends receive; nil before the first sleep

	// events receives the confirmation of the subscription, and then one message per wake-up.
	events chan any
	// subscribed must be true before the waiter joins the queue, or it could miss its wake-up.
	subscribed bool
}

func (l *Lock) newSubscription(lease *leaseInfo) *subscription {
	return &subscription{client: l.client, channel: key(l.name) + ":" + lease.token}
}

// sleep returns when the waiter is woken, when its next request is due, or
// when ctx ends. The subscription's confirmation wakes the waiter, too,
// because the lock may have been released before it.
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
		s.subscribed = true
	case <-time.After(time.Until(due)):
	case <-ctx.Done():
	}
	return ctx.Err()
}

// listen subscribes at its first call. Later calls look for the confirmation, because on a
// slow network every request is overdue, and sleep never waits for an event.
func (s *subscription) listen(ctx context.Context) {
	if s.cancel == nil {
		ctx, s.cancel = context.WithCancel(context.WithoutCancel(ctx))
		s.events = make(chan any, 100) // as many as go-redis buffers
		go s.receive(ctx)
	} else if len(s.events) > 0 {
		s.subscribed = true
	}
}

// receive subscribes, and passes the events on until ctx ends or the client is closed.
func (s *subscription) receive(ctx context.Context) {
	defer close(s.events)
	pubsub := s.client.Subscribe(ctx, s.channel)
	context.AfterFunc(ctx, func() { _ = pubsub.Close() })
	for event := range pubsub.ChannelWithSubscriptions() {
		select {
		case s.events <- event:
		case <-ctx.Done():
		}
	}
}

// close ends the subscription, and returns at once.
func (s *subscription) close() {
	if s.cancel != nil {
		s.cancel()
	}
}
