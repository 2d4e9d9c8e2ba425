//go:build unix && long

package realredis_test

import (
	"io"
	"net"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/realredis"
)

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
