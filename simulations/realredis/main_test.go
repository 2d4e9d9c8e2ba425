//go:build unix && long

package realredis_test

import (
	"context"
	"io"
	"net"
	"os"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/locks"
	"redislocklab/simulations/realredis"
)

const (
	lease = time.Second
	limit = 30 * time.Second // more than anything takes, even on a busy machine
	tick  = 5 * time.Millisecond
)

// autoClose closes the client at the end of the test, and returns it.
func autoClose[C io.Closer](t *testing.T, client C) C {
	t.Cleanup(func() { _ = client.Close() })
	return client
}

// lockAsync calls Lock in the background. The result arrives in the channel.
func lockAsync(lock locks.Waiter, lease time.Duration) <-chan error {
	done := make(chan error, 1)
	go func() { done <- lock.Lock(context.Background(), lease) }()
	return done
}

// await returns the result of a background call, or an error if there is none within limit.
func await(done <-chan error) error {
	select {
	case err := <-done:
		return err
	case <-time.After(limit):
		return context.DeadlineExceeded
	}
}

// awaitQueue waits until so many waiters are in the queue of the lock with this key.
func awaitQueue(t *testing.T, observer redis.UniversalClient, key string, waiters int64) {
	t.Helper()
	inQueue := func() bool { return observer.LLen(t.Context(), key+":waiters").Val() == waiters }
	require.Eventually(t, inQueue, limit, tick, "the waiters have not joined the queue")
}

// TestMain also runs the second process that some tests need: it is the same test binary with a role.
func TestMain(m *testing.M) {
	if run, ok := roles[os.Getenv("REALREDIS_ROLE")]; ok {
		run()
		return
	}
	status := m.Run()
	_ = os.RemoveAll(labFolder)
	os.Exit(status)
}

// roles are the programs of a second process.
var roles = map[string]func(){
	"locker":   runLocker,
	"intruder": runIntruder,
}

// proxy forwards connections to a server, with faults of a network.
type proxy struct {
	net.Listener
	accepted atomic.Int32              // the number of connections so far
	dead     atomic.Int32              // the first ones of them, see killConnections
	cutAfter func(request string) bool // closes the connection before the reply; nil: never. Set it before clients connect
}

// killConnections loses all data of the existing connections from now on. They stay open, so neither end notices. New
// connections work.
func (p *proxy) killConnections() { p.dead.Store(p.accepted.Load()) }

func newProxy(t *testing.T, server *realredis.Server) *proxy {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	p := &proxy{Listener: listener}
	t.Cleanup(func() { _ = p.Close() })
	go func() {
		for {
			client, err := p.Accept()
			if err != nil {
				return
			}
			backend, err := net.Dial("tcp", server.Addr())
			if err != nil {
				_ = client.Close()
				continue
			}
			t.Cleanup(func() { _, _ = client.Close(), backend.Close() })
			number := p.accepted.Add(1)
			var cut atomic.Bool
			go p.forward(number, backend, client, func(request string) {
				if p.cutAfter != nil && p.cutAfter(request) {
					cut.Store(true)
				}
			})
			go p.forward(number, client, backend, func(string) {
				if cut.Load() {
					_ = client.Close()
				}
			})
		}
	}()
	return p
}

// forward copies the data of a connection until it closes. It calls inspect before it sends anything.
func (p *proxy) forward(number int32, to io.Writer, from io.Reader, inspect func(data string)) {
	buffer := make([]byte, 64<<10)
	for {
		n, err := from.Read(buffer)
		inspect(string(buffer[:n]))
		if number > p.dead.Load() {
			_, _ = to.Write(buffer[:n])
		}
		if err != nil {
			return
		}
	}
}
