package quorum_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond/quorum"
	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/embedded"
)

const ttl = time.Second

// nodes are three servers in one synctest bubble.
type nodes struct {
	t       *testing.T
	servers [3]*embedded.Server
	locks   *[]*process
}

// process has one lock, and a wire to each node, which can delay or cut the connection.
type process struct {
	*quorum.Lock
	t       *testing.T
	clients [3]redis.UniversalClient
	wires   [3]*contract.Wire
}

// withThreeNodes runs a test with two processes. Afterwards it requires that no node has a key left,
// not even the one that replies last.
func withThreeNodes(t *testing.T, test func(t *testing.T, n nodes, a, b *process)) {
	synctest.Test(t, func(t *testing.T) {
		n := nodes{t: t, locks: new([]*process)}
		for i := range n.servers {
			n.servers[i] = embedded.New()
			t.Cleanup(n.servers[i].Close)
		}
		first := n.lock() // loads the scripts, so that each of them is one command in the test
		first.take()
		time.Sleep(ttl / 2)
		require.NoError(t, first.Unlock(t.Context()))
		time.Sleep(time.Millisecond) // Unlock returned after two replies; the third node executes it now
		test(t, n, n.lock(), n.lock())
		time.Sleep(time.Millisecond)
		require.Zero(t, n.keys())
		time.Sleep(5 * ttl) // until all background goroutines have ended
	})
}

// lock returns a new process with its own clients.
func (n nodes) lock() *process {
	p := &process{t: n.t}
	for i, server := range n.servers {
		p.clients[i] = n.client(server)
		p.wires[i] = contract.NewWire(n.t, p.clients[i])
	}
	p.Lock = quorum.New(p.clients[:], "order")
	*n.locks = append(*n.locks, p)
	return p
}

func (n nodes) client(server *embedded.Server) redis.UniversalClient {
	client := server.Connect()
	n.t.Cleanup(func() { _ = client.Close() })
	return client
}

// disconnect cuts all processes off from a node.
func (n nodes) disconnect(i int) {
	for _, p := range *n.locks {
		p.wires[i].Cut()
	}
}

// keys returns the number of keys on all nodes.
func (n nodes) keys() (count int) {
	for _, server := range n.servers {
		count += len(server.Keys())
	}
	return count
}

func (p *process) take() {
	p.t.Helper()
	require.True(p.t, contract.Takes(p.t, p, ttl))
	synctest.Wait() // TryLock returned after two replies; the third node executes it now
}

func (p *process) refused() {
	p.t.Helper()
	require.False(p.t, contract.Takes(p.t, p, ttl))
}
