package embedded

import (
	"io"
	"net"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"redislocklab/simulations/internal/simulator/bubble"
	"redislocklab/simulations/internal/simulator/faultsim"
)

// bufferedConn is a client's connection. Like a real one it has a receive buffer: on a plain pipe, a
// subscriber that does not read would block Redis. If Redis has closed the connection, the next request
// uses a new one, because on a real network go-redis notices the close before it sends.
type bufferedConn struct {
	dial   func() (net.Conn, error)
	client *bubble.Client
	origin bubble.Origin
	inbox  *inbox

	subscriptions *subscriptionLog
	subscribed    atomic.Bool // the connection has sent a subscription
	held          heldRequests

	mu sync.Mutex
	*pipe
	deadline time.Time

	// Only the goroutine that reads uses these.
	lastRead time.Time
	reads    int // at that time

	strict bool // reads take no time
}

// pipe is one connection to Redis, with its receive buffer.
type pipe struct {
	net.Conn
	changed chan struct{} // has an element after new data or a close

	mu     sync.Mutex
	unread []byte
	closed bool // by Redis
}

func newConn(client *bubble.Client, dial func() (net.Conn, error), inbox *inbox, subscriptions *subscriptionLog, strict bool) (net.Conn, error) {
	p, err := newPipe(dial, inbox)
	if err != nil {
		return nil, err
	}
	return &bufferedConn{dial: dial, client: client, origin: client.Opened(), inbox: inbox, subscriptions: subscriptions, pipe: p, strict: strict}, nil
}

// newPipe connects, and reads into the buffer until Redis closes the connection.
func newPipe(dial func() (net.Conn, error), inbox *inbox) (*pipe, error) {
	conn, err := dial()
	if err != nil {
		return nil, err
	}
	p := &pipe{Conn: conn, changed: make(chan struct{}, 1)}
	go func() {
		data := make([]byte, 512)
		for open, continues := true, false; open; {
			n, err := conn.Read(data)
			continues = inbox.add(data[:n], continues) && n == len(data)
			open = err == nil
			p.add(data[:n], open)
		}
	}()
	return p, nil
}

func (p *pipe) add(data []byte, open bool) {
	p.mu.Lock()
	p.unread, p.closed = append(p.unread, data...), !open
	p.mu.Unlock()
	select {
	case p.changed <- struct{}{}:
	default:
	}
}

// take moves data from the buffer into data. It does not block.
func (p *pipe) take(data []byte) (n int, closed bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	n = copy(data, p.unread)
	p.unread = p.unread[n:]
	return n, p.closed
}

func (c *bufferedConn) current() *pipe {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.pipe
}

func (c *bufferedConn) Write(data []byte) (int, error) {
	if c.holdBack(data) {
		return len(data), nil
	}
	return c.send(data)
}

// send passes a request to Redis.
func (c *bufferedConn) send(data []byte) (int, error) {
	p := c.current()
	if _, closed := p.take(nil); closed {
		var err error
		p, err = newPipe(c.dial, c.inbox)
		if err != nil {
			return 0, err
		}
		c.mu.Lock()
		c.pipe = p
		c.mu.Unlock()
	}
	n, err := p.Conn.Write(data)
	if command := subscriptionIn(data); command != nil && err == nil {
		c.subscriptions.add(faultsim.Subscription{Command: command})
		c.subscribed.Store(true)
	}
	return n, err
}

func (c *bufferedConn) Close() error {
	c.held.drop()
	p := c.current()
	c.client.Closed(c.origin)
	if c.subscribed.Swap(false) {
		c.subscriptions.add(faultsim.Subscription{})
	}
	return p.Conn.Close()
}

func (c *bufferedConn) Read(data []byte) (int, error) {
	p := c.current()
	timeout, stop := c.timeout()
	defer stop()
	for {
		switch n, closed := p.take(data); {
		case n > 0:
			c.slowDown()
			return n, nil
		case closed:
			return 0, io.EOF
		}
		select {
		case <-p.changed:
		case <-timeout:
			return 0, os.ErrDeadlineExceeded
		}
	}
}

// maxReads is how often a client can read at one instant. Then each read takes a moment. Otherwise a lock that tries
// again and again without a pause would stop the clock.
const maxReads = 1000

func (c *bufferedConn) slowDown() {
	if now := time.Now(); !now.Equal(c.lastRead) {
		c.lastRead, c.reads = now, 0
	}
	c.reads++
	if c.reads > maxReads && !c.strict {
		time.Sleep(time.Millisecond)
		c.lastRead = time.Now()
	}
}

// timeout returns a channel that receives at the read deadline; nil: there is no deadline.
func (c *bufferedConn) timeout() (timeout <-chan time.Time, stop func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.deadline.IsZero() {
		return nil, func() {}
	}
	timer := time.NewTimer(time.Until(c.deadline))
	return timer.C, func() { timer.Stop() }
}

// SetReadDeadline applies from the next Read on.
func (c *bufferedConn) SetReadDeadline(t time.Time) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.deadline = t
	return nil
}

// SetWriteDeadline ignores the error of a closed connection: Write opens another.
func (c *bufferedConn) SetWriteDeadline(t time.Time) error {
	_ = c.current().SetWriteDeadline(t)
	return nil
}

func (c *bufferedConn) SetDeadline(t time.Time) error {
	_ = c.SetReadDeadline(t)
	return c.SetWriteDeadline(t)
}
