package quorum_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond/quorum"
	"redislocklab/simulations/internal/check/contract"
)

// A slow node does not delay the others, and a key that it sets too late is deleted.
func TestSlowNode(t *testing.T) {
	withThreeNodes(t, func(t *testing.T, n nodes, a, _ *process) {
		stop := a.wires[0].Hold()
		since := time.Now()
		a.take()
		require.Zero(t, time.Since(since), "TryLock returned after two replies")
		require.NoError(t, a.Unlock(t.Context()))
		require.Zero(t, time.Since(since), "Unlock returned after two replies")
		stop.Go() // only now it receives the command of TryLock
	})
}

// Unlock returns when a majority has replied. The next TryLock waits for the release on the other node.
func TestTryLockWaitsForRunningRelease(t *testing.T) {
	withThreeNodes(t, func(t *testing.T, n nodes, a, _ *process) {
		a.take()
		stop := a.wires[2].Hold()
		require.NoError(t, a.Unlock(t.Context()))
		synctest.Wait() // until node 3's release is running, because TryLock could otherwise overtake it
		a.wires[0].Cut()
		time.AfterFunc(ttl/20, stop.Go)
		a.take()
		require.NoError(t, a.Unlock(t.Context()))
	})
}

func TestSlowMajority(t *testing.T) {
	withThreeNodes(t, func(t *testing.T, n nodes, a, b *process) {
		stops := []*contract.Stop{a.wires[0].HoldReply(), a.wires[1].HoldReply()}
		taken, err := a.TryLock(t.Context(), ttl)
		require.ErrorIs(t, err, quorum.ErrNoAnswer)
		require.ErrorContains(t, err, "node 1: ")
		require.ErrorContains(t, err, "node 2: ")
		require.NotContains(t, err.Error(), "node 3: ")
		require.False(t, taken)
		for _, stop := range stops {
			stop.Go()
		}
		time.Sleep(time.Millisecond)
		require.Zero(t, n.keys(), "although two nodes had executed it")
		b.take()
		require.NoError(t, b.Unlock(t.Context()))
	})
}

func TestCancelTryLock(t *testing.T) {
	withThreeNodes(t, func(t *testing.T, n nodes, a, _ *process) {
		stops := []*contract.Stop{a.wires[0].Hold(), a.wires[1].Hold(), a.wires[2].HoldReply()}
		ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
		defer cancel()
		since := time.Now()
		_, err := a.TryLock(ctx, ttl)
		require.ErrorIs(t, err, context.DeadlineExceeded)
		require.Equal(t, time.Millisecond, time.Since(since))
		for _, stop := range stops {
			stop.Go()
		}
	})
}

// The replies are slow, and the lease counts from before the first command.
func TestLeaseCountsFromTheRequest(t *testing.T) {
	withThreeNodes(t, func(t *testing.T, n nodes, a, _ *process) {
		for _, wire := range a.wires {
			time.AfterFunc(ttl/20, wire.HoldReply().Go)
		}
		since := time.Now()
		a.take()
		require.Equal(t, ttl/20, time.Since(since))
		for _, wire := range a.wires {
			wire.Cut()
		}
		<-a.Context().Done()
		require.Equal(t, ttl-ttl/100-2*time.Millisecond, time.Since(since))
		for _, wire := range a.wires {
			wire.Mend()
		}
		require.Error(t, a.Unlock(t.Context()))
	})
}

// Two nodes hang while the lock is held. Only one command waits for each of them.
func TestHangingNodes(t *testing.T) {
	withThreeNodes(t, func(t *testing.T, n nodes, a, _ *process) {
		a.take()
		first := []*contract.Stop{a.wires[0].Hold(), a.wires[1].Hold()}
		<-a.Context().Done()
		require.Equal(t, 2, a.wires[0].Sent(), "the command of TryLock, and one renewal that hangs")
		for _, stop := range first {
			time.AfterFunc(ttl, stop.Go)
		}
		since := time.Now()
		err := a.Unlock(t.Context())
		require.Equal(t, ttl, time.Since(since), "the release waits for the renewal")
		require.ErrorIs(t, err, quorum.ErrLost)
		require.ErrorIs(t, err, quorum.ErrNotHeld)
	})
}

// A node hangs while another process holds the lock. Repeated attempts send no further commands to
// that node.
func TestFailedAttemptsDoNotAccumulate(t *testing.T) {
	withThreeNodes(t, func(t *testing.T, n nodes, a, b *process) {
		b.take()
		stop := a.wires[0].Hold()
		for range 20 {
			a.refused()
		}
		stop.Go()
		time.Sleep(time.Millisecond)
		require.Equal(t, 2, a.wires[0].Sent(), "one request, and its release")
		require.NoError(t, b.Unlock(t.Context()))
	})
}

// Node 2 is down, so the attempt depends on node 1, which hangs.
func TestNodeTimeLimit(t *testing.T) {
	for lease, limit := range map[time.Duration]time.Duration{ttl: ttl / 10, time.Minute: time.Second} {
		withThreeNodes(t, func(t *testing.T, n nodes, a, _ *process) {
			stop := a.wires[0].Hold()
			a.wires[1].Cut()
			since := time.Now()
			_, err := a.TryLock(t.Context(), lease)
			stop.Go()
			require.ErrorIs(t, err, quorum.ErrNoAnswer)
			require.Equal(t, 2*limit, time.Since(since), "one limit for the request, and one for its release")
		})
	}
}

// The request for node 3 still waits for the previous release when TryLock returns. It is sent
// even if the caller's context ends, but not after Unlock.
func TestRequestAfterTheMajority(t *testing.T) {
	for _, unlockFirst := range []bool{false, true} {
		withThreeNodes(t, func(t *testing.T, n nodes, a, _ *process) {
			a.take()
			stop := a.wires[2].Hold()
			require.NoError(t, a.Unlock(t.Context()))
			synctest.Wait()
			ctx, cancel := context.WithCancel(t.Context())
			taken, err := a.TryLock(ctx, ttl)
			cancel()
			require.NoError(t, err)
			require.True(t, taken)
			if unlockFirst {
				require.NoError(t, a.Unlock(t.Context()))
				synctest.Wait() // until the release has skipped node 3, where it could otherwise delete a late key
			}
			stop.Go()
			synctest.Wait()
			if unlockFirst {
				require.Zero(t, n.keys())
				return
			}
			require.Equal(t, 3, n.keys())
			require.NoError(t, a.Unlock(t.Context()))
		})
	}
}
