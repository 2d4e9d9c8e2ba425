package quorum_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond/quorum"
	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/locks"
)

// With one node, it keeps the same contract as every lock.
func TestContract(t *testing.T) {
	contract.Test(t, locks.Subject{Name: "quorum", New: func(c redis.UniversalClient, name string) locks.Locker {
		return quorum.New([]redis.UniversalClient{c}, name)
	}}, contract.Errors{
		NotHeld: quorum.ErrNotHeld,
		Held:    quorum.ErrHeld,
		Busy:    quorum.ErrBusy,
		Invalid: quorum.ErrInvalid,
		Lost:    quorum.ErrLost,
	}, embedded.InBubble)
}

func TestInvalidClients(t *testing.T) {
	client := redis.NewClient(&redis.Options{Addr: miniredis.RunT(t).Addr()})
	defer client.Close()
	for name, clients := range map[string][]redis.UniversalClient{
		"no client":       nil,
		"a nil client":    {nil},
		"a nil among two": {client, (*redis.Client)(nil)},
		"one twice":       {client, client},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := quorum.New(clients, "order").TryLock(t.Context(), ttl)
			require.ErrorIs(t, err, quorum.ErrInvalid)
			require.ErrorContains(t, err, "client")
		})
	}
}

func TestMajorityIsEnough(t *testing.T) {
	withThreeNodes(t, func(t *testing.T, n nodes, a, b *process) {
		n.disconnect(0)
		a.take()
		b.refused()
		time.Sleep(5 * ttl)
		require.NoError(t, a.Context().Err(), "it is renewed on the other nodes")
		require.NoError(t, a.Unlock(t.Context()))
		b.take()
		require.NoError(t, b.Unlock(t.Context()))
		require.Zero(t, n.keys())

		n.disconnect(1)
		_, err := a.TryLock(t.Context(), ttl)
		require.ErrorIs(t, err, contract.ErrCut)
		require.ErrorIs(t, a.Unlock(t.Context()), quorum.ErrNotHeld)
		time.Sleep(ttl / 10) // the time limit for a node
		require.Zero(t, n.keys(), "a failed attempt leaves no key")
	})
}

// Three processes try at the same time, and each acquires only one node.
func TestSplitVoteIsReleased(t *testing.T) {
	withThreeNodes(t, func(t *testing.T, n nodes, a, b *process) {
		c := n.lock()
		for i, l := range []*process{a, b, c} {
			for j, wire := range l.wires {
				request, release := wire.Hold(), wire.Hold()
				delay := time.Millisecond
				if i == j { // each process reaches another node first
					delay = 0
				}
				time.AfterFunc(delay, request.Go)
				time.AfterFunc(2*time.Millisecond, release.Go)
			}
		}
		taken := make(chan bool, 3)
		for _, l := range []*process{a, b, c} {
			go func() {
				taken <- contract.Takes(t, l, ttl)
			}()
		}
		for range 3 {
			require.False(t, <-taken)
		}
		require.Zero(t, n.keys())
		a.take()
		require.NoError(t, a.Unlock(t.Context()))
	})
}

// The lease counts from before the first command, less the reserve for clock drift.
func TestContextEndsBeforeTheLease(t *testing.T) {
	withThreeNodes(t, func(t *testing.T, n nodes, a, _ *process) {
		since := time.Now()
		a.take()
		n.disconnect(1)
		n.disconnect(2)
		select {
		case <-a.Context().Done():
		case <-time.After(ttl):
		}
		require.ErrorIs(t, context.Cause(a.Context()), quorum.ErrLost)
		require.Equal(t, ttl-ttl/100-2*time.Millisecond, time.Since(since))
		require.ErrorIs(t, a.Unlock(t.Context()), contract.ErrCut)
		require.ErrorIs(t, a.Unlock(t.Context()), quorum.ErrLost, "it counts as held until a majority replies")
		time.Sleep(ttl / 50) // until the leases on the unreachable nodes have ended
	})
}

// The second node is back with at least a tenth of the TTL left. Together with the first, it is a
// majority, although the third stays unavailable.
func TestMajorityReturnsInTime(t *testing.T) {
	for name, harm := range map[string]func(*process){
		"the third fails":     func(p *process) { p.wires[2].Cut() },
		"the third is closed": func(p *process) { _ = p.clients[2].Close() },
		"the third hangs":     func(p *process) { time.AfterFunc(3*ttl, p.wires[2].Hold().Go) },
	} {
		for outage := ttl * 66 / 100; outage <= ttl*90/100; outage += ttl * 3 / 100 {
			t.Run(fmt.Sprint(name, "/", outage), func(t *testing.T) {
				withThreeNodes(t, func(t *testing.T, n nodes, a, _ *process) {
					a.take()
					harm(a)
					a.wires[1].Cut()
					time.Sleep(outage)
					a.wires[1].Mend()
					time.Sleep(2 * ttl)
					require.NoError(t, a.Context().Err())
					require.NoError(t, a.Unlock(t.Context()))
				})
			})
		}
	}
}

func TestNoRetriesIfAMajorityHangs(t *testing.T) {
	withThreeNodes(t, func(t *testing.T, n nodes, a, _ *process) {
		a.take()
		sent := a.wires[0].Sent()
		second, third := a.wires[1].Hold(), a.wires[2].Hold()
		<-a.Context().Done()
		require.Equal(t, sent+2, a.wires[0].Sent(), "only the regular renewals")
		second.Go()
		third.Go()
		require.ErrorIs(t, a.Unlock(t.Context()), quorum.ErrLost)
	})
}

func TestNoRetriesIfAMajorityIsClosed(t *testing.T) {
	withThreeNodes(t, func(t *testing.T, n nodes, a, _ *process) {
		a.take()
		sent := a.wires[0].Sent()
		require.NoError(t, a.clients[1].Close())
		require.NoError(t, a.clients[2].Close())
		<-a.Context().Done()
		require.Equal(t, sent+2, a.wires[0].Sent(), "only the regular renewals")
		require.ErrorIs(t, a.Unlock(t.Context()), quorum.ErrLost)
		time.Sleep(ttl / 50) // until the leases on the other nodes have expired
	})
}

// The next renewal detects that a majority of the nodes has lost the key. One node does not matter.
func TestLostKeys(t *testing.T) {
	withThreeNodes(t, func(t *testing.T, n nodes, a, _ *process) {
		a.take()
		n.servers[0].FlushAll()
		time.Sleep(2 * ttl)
		require.NoError(t, a.Context().Err())
		n.servers[1].FlushAll()
		time.Sleep(ttl / 3)
		require.ErrorIs(t, context.Cause(a.Context()), quorum.ErrLost)
		err := a.Unlock(t.Context())
		require.ErrorIs(t, err, quorum.ErrNotHeld)
		require.ErrorIs(t, err, quorum.ErrLost)
	})
}

// The lease is so short that it has ended when the nodes have replied.
func TestLeaseExpiredBeforeReplies(t *testing.T) {
	withThreeNodes(t, func(t *testing.T, n nodes, a, _ *process) {
		taken, err := a.TryLock(t.Context(), 2*time.Millisecond)
		require.ErrorIs(t, err, quorum.ErrLost)
		require.False(t, taken)
	})
}

func TestUnlockWithEndedContext(t *testing.T) {
	withThreeNodes(t, func(t *testing.T, n nodes, a, _ *process) {
		a.take()
		ctx, cancel := context.WithCancel(t.Context())
		cancel()
		require.NoError(t, a.Unlock(ctx))
	})
}

// incomparable is a client that panics when it is compared with ==.
type incomparable struct {
	redis.UniversalClient
	_ []string
}

func TestIncomparableClients(t *testing.T) {
	withThreeNodes(t, func(t *testing.T, n nodes, _, _ *process) {
		var clients []redis.UniversalClient
		for _, server := range n.servers {
			clients = append(clients, incomparable{UniversalClient: n.client(server)})
		}
		l := quorum.New(clients, "order")
		require.True(t, contract.Takes(t, l, ttl))
		require.NoError(t, l.Unlock(t.Context()))
	})
}
