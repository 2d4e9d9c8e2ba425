package embedded

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/alicebob/miniredis/v2/server"
	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/faultsim"
)

// Subscriptions do not pass through the hooks of go-redis, and a script does not show what it publishes. So this file
// records both on the server's side.

// subscriptionLog has the subscriptions of one client.
type subscriptionLog struct {
	mu   sync.Mutex
	sent []faultsim.Subscription

	delay atomic.Int64 // see DelaySubscriptions
}

func (l *subscriptionLog) add(s faultsim.Subscription) {
	l.mu.Lock()
	defer l.mu.Unlock()
	s.At = time.Now()
	l.sent = append(l.sent, s)
}

// Subscriptions returns the subscriptions that a client of Connect has sent or ended, in order.
func (s *Server) Subscriptions(client redis.UniversalClient) []faultsim.Subscription {
	log, _ := s.subscriptions.Load(client)
	l := log.(*subscriptionLog)
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clip(l.sent)
}

var (
	subscriptionStart = regexp.MustCompile(`^\*\d+\r\n\$\d+\r\n[ps]?(un)?subscribe\r\n`) // as PubSub of go-redis writes it
	argumentStart     = regexp.MustCompile(`(?:^\*\d+\r\n|\r\n)\$\d+\r\n`)
)

// subscriptionIn returns the command that data begins with, if it changes subscriptions.
func subscriptionIn(data []byte) (command []string) {
	if !bytes.Contains(data, []byte("subscribe")) || !subscriptionStart.Match(data) { // the first test is much faster
		return nil
	}
	return argumentStart.Split(strings.TrimSuffix(string(data), "\r\n"), -1)[1:]
}

// publications are the messages that scripts have published.
type publications struct {
	mu   sync.Mutex
	sent []trace.Command
}

// TakePublished returns the PUBLISH commands that scripts have called since the last time.
func (s *Server) TakePublished() (sent []trace.Command) {
	s.published.mu.Lock()
	defer s.published.mu.Unlock()
	sent, s.published.sent = s.published.sent, nil
	return sent
}

// publish executes the PUBLISH of a script, and records how many clients have received the message.
func (s *Server) publish(script *server.Peer, args []string) (handled bool) {
	reply := s.askAs(script, slices.Concat([]string{"PUBLISH"}, args)...)
	script.WriteRaw(reply)
	if !isError(reply) {
		s.published.mu.Lock()
		defer s.published.mu.Unlock()
		s.published.sent = append(s.published.sent, trace.Command{
			Name: "publish", Args: args, Reply: trace.Reply{Text: strings.Trim(reply, ":\r\n")},
		})
	}
	return true
}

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
		c.subscriptions.add(faultsim.Subscription{Command: command, Delayed: true})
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

// inbox has the messages that a client has received from its subscriptions.
type inbox struct {
	mu       sync.Mutex
	messages []string
}

var (
	messageStart = regexp.MustCompile(`^\*\d\r\n\$\d\r\n[ps]?message\r\n`)
	partLengths  = regexp.MustCompile(`\$\d+\r\n`) // removed, because tokens differ in length
)

// add adds data from a connection if it begins a message, or continues one. It reports whether it did.
func (i *inbox) add(data []byte, continues bool) bool {
	if !continues && !messageStart.Match(data) {
		return false
	}
	i.mu.Lock()
	defer i.mu.Unlock()
	i.messages = append(i.messages, string(partLengths.ReplaceAll(data, nil)))
	return true
}

func (i *inbox) all() []string {
	i.mu.Lock()
	defer i.mu.Unlock()
	return slices.Clip(i.messages)
}
