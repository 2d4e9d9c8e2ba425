package embedded

import (
	"slices"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/world"
)

// DelaySubscriptions makes the subscriptions of a client of Connect take effect d after it has sent them. As on a real
// network, Subscribe of go-redis returns at once, and only the confirmation shows that Redis has the subscription.
func (s *Server) DelaySubscriptions(client redis.UniversalClient, d time.Duration) {
	log, _ := s.subscriptions.Load(client)
	log.(*subscriptionLog).delay.Store(int64(d))
}

// heldRequests are a delayed subscription, and the requests that follow it on the same connection.
type heldRequests struct {
	mu       sync.Mutex
	requests [][]byte
}

// holdBack reports whether a request is delayed. Then the connection sends it later.
func (c *bufferedConn) holdBack(data []byte) bool {
	delay := time.Duration(c.subscriptions.delay.Load())
	if delay == 0 {
		return false
	}
	c.held.mu.Lock()
	defer c.held.mu.Unlock()
	command := subscriptionIn(data)
	if c.held.requests == nil {
		if command == nil {
			return false
		}
		time.AfterFunc(delay, c.sendHeld)
	}
	if command != nil {
		c.subscriptions.add(world.Subscription{Command: command, Delayed: true})
	}
	c.held.requests = append(c.held.requests, slices.Clone(data))
	return true
}

// sendHeld keeps the mutex, so that no other request overtakes these.
func (c *bufferedConn) sendHeld() {
	c.held.mu.Lock()
	defer c.held.mu.Unlock()
	for _, data := range c.held.requests {
		_, _ = c.send(data) // the client notices a broken connection when it reads
	}
	c.held.requests = nil
}

// drop is for a connection that is closed: its subscriptions would end at once.
func (h *heldRequests) drop() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.requests = nil
}
