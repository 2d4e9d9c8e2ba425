package external

import (
	"context"
	"net"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/internal/support/resp"
)

// upstream is the server of one run, as one process of the program reaches it. The client of the simulated process opens
// the links and has the hooks that make commands steps, but it neither sends a command nor reads a reply.
type upstream struct {
	client *redis.Client
	lock   string // the name of the lock in this run
	isReal bool   // the server does not run inside of this process

	mu     sync.Mutex
	links  map[*connection]*link
	closed bool
}

// inProcess is the address in the clients of a server that runs inside of this process.
const inProcess = "127.0.0.1:0"

// newUpstream adds a hook to the client, which must be that of a single server. Add all other hooks first.
func newUpstream(client redis.UniversalClient, lock string) *upstream {
	u := &upstream{lock: lock, links: map[*connection]*link{}}
	if client != nil {
		u.client = client.(*redis.Client)
		u.isReal = u.client.Options().Addr != inProcess
		u.client.AddHook(lastHook{sendOverLink})
	}
	return u
}

// linkOf returns the link of a connection, ready for its next command. It opens one if there is none that works.
func (u *upstream) linkOf(from origin) (l *link, err error) {
	u.mu.Lock()
	l = u.links[from.connection]
	u.mu.Unlock()
	if old := l; old == nil || old.isBroken() {
		l, err = u.open(from.connection)
		if err != nil {
			return nil, err
		}
		if old != nil {
			old.close()
			l.transactions, l.lostWatch = old.transactions, old.watching || old.lostWatch
		}
	}
	err = l.catchUp(from)
	if err != nil {
		l.close()
	}
	return l, err
}

// dialled is the key of a *net.Conn in a context, in which lastHook stores the connection that the client opens.
type dialled struct{}

// open opens a link. It takes over the connection of a PubSub without channels: go-redis opens that one outside of its
// pool, with the password and the database of the client, does not read from it, and closes it when the process crashes.
func (u *upstream) open(c *connection) (*link, error) {
	options := u.client.Options()
	l := &link{program: c.net, timeout: options.ReadTimeout, version: options.Protocol,
		replies: make(chan resp.Reply, 1), broken: make(chan struct{})}
	ctx := context.WithValue(context.Background(), dialled{}, &l.net)
	owner := u.client.Subscribe(ctx)
	l.owner = owner
	err := owner.Ping(ctx) // it connects, and does not wait for the reply
	if err == nil {
		_ = l.net.SetDeadline(time.Time{})
		go l.read()
		_, err = l.receive(false)
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	if err == nil && u.closed {
		err = redis.ErrClosed
	}
	if err != nil {
		l.close()
		return nil, err
	}
	u.links[c] = l
	return l, nil
}

// closeLink closes the link of a connection that has ended.
func (u *upstream) closeLink(c *connection) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if l := u.links[c]; l != nil {
		l.close()
		delete(u.links, c)
	}
}

// close closes all links, at the end of a run in real time.
func (u *upstream) close() {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.closed = true
	for _, l := range u.links {
		l.close()
	}
}

// lastHook runs after the hooks of the simulator, in the place of the network.
type lastHook struct{ clienthook.Hook }

// DialHook reports a connection to open.
func (lastHook) DialHook(next redis.DialHook) redis.DialHook {
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		conn, err := next(ctx, network, address)
		if wanted, found := ctx.Value(dialled{}).(*net.Conn); found && err == nil {
			*wanted = conn
			return notSubscription{conn}, nil
		}
		return conn, err
	}
}

// notSubscription is the connection of a link, as go-redis has it.
type notSubscription struct{ net.Conn }

// Close closes it in another goroutine: package bubble would conclude from this stack that the lock has left a
// subscription open.
func (c notSubscription) Close() error {
	closed := make(chan error)
	go func() { closed <- c.Conn.Close() }()
	return <-closed
}
