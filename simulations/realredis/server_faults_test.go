//go:build unix && long

package realredis_test

import (
	"context"
	"testing"
	"time"
)

// persistent are the arguments of a server that keeps every write.
var persistent = []string{"--appendonly", "yes", "--appendfsync", "always"}

// requireLost checks the cause that either lock gives for its loss.
func (x *exclusionTest) requireLost(err error) {
	x.t.Helper()
	x.ErrorContains(err, "lost, the lease could not be kept")
}

func TestServerRestartsDuringAWait(t *testing.T) {
	testExclusion(t, func(x *exclusionTest, a, b *client) {
		x.lease = 4 * lease // a busy machine needs time to restart the server
		a.mustLock()
		bLocks := b.lockAsync()
		x.awaitWaiter()
		x.server.Kill()
		x.server.Restart()
		time.Sleep(x.lease)
		x.Empty(bLocks, "A still holds the lock")
		x.NoError(a.unlock())
		x.NoError(await(bLocks))
		x.NoError(b.unlock())
	}, persistent...)
}

// The server is paused when the renewal is sent, and then killed.
func TestServerRestartsDuringARenewal(t *testing.T) {
	testExclusion(t, func(x *exclusionTest, a, b *client) {
		x.lease = 4 * lease // a busy machine needs time to restart the server
		a.mustLock()
		x.awaitRenewal()
		x.server.Pause()
		time.Sleep(x.lease/3 + x.lease/10) // a paused server cannot tell that the next renewal has been sent
		x.server.Kill()
		x.server.Restart()
		time.Sleep(x.lease)
		x.NoError(a.Context().Err(), "the next renewal has kept it")
		b.mustNotLock()
		x.NoError(a.unlock())
		b.mustLock()
		x.NoError(b.unlock())
	}, persistent...)
}

// If the server is down until the holder has noticed the loss, a restart without data causes no overlap.
func TestServerRestartsLaterWithoutData(t *testing.T) {
	testExclusion(t, func(x *exclusionTest, a, b *client) {
		c := x.client("C")
		a.mustLock()
		bLocks := b.lockAsync()
		x.awaitWaiter()
		x.server.Kill()
		time.Sleep(lease)
		x.requireLost(a.awaitLoss())
		x.server.Restart()
		if await(bLocks) != nil { // without a reply, Lock gives up after one lease
			b.mustLock()
		}
		c.mustNotLock()
		x.Error(a.unlock())
		x.NoError(b.unlock())
	})
}

// A documented limit: after an immediate restart without data, the next client acquires the lock, and the
// holder notices the loss only at its next renewal.
func TestServerRestartsAtOnceWithoutData(t *testing.T) {
	testExclusion(t, func(x *exclusionTest, a, b *client) {
		x.lease = 4 * lease // a busy machine needs time to restart the server
		a.mustLock()
		x.awaitRenewal()
		x.server.Kill()
		x.server.Restart()
		b.mustLock()
		x.NotEmpty(x.overlaps, "B has acquired the lock, and A has not noticed the loss")
		x.overlaps = nil
		start := time.Now()
		x.requireLost(a.awaitLoss())
		x.Less(time.Since(start), x.lease, "the next renewal reports the loss")
		x.Error(a.unlock())
		x.NoError(b.Context().Err())
		x.NoError(b.unlock())
	})
}

func TestServerIsPausedForLongerThanTheLease(t *testing.T) {
	testExclusion(t, func(x *exclusionTest, a, b *client) {
		a.mustLock()
		bLocks := b.lockAsync()
		x.awaitWaiter()
		x.server.Pause()
		x.requireLost(a.awaitLoss())
		time.Sleep(2 * lease) // B's request is then older than its lease, so the reply does not count
		x.server.Continue()
		if await(bLocks) != nil {
			b.mustLock()
		}
		x.Error(a.unlock())
		x.NoError(context.Cause(b.Context()))
		x.NoError(b.unlock())
	})
}
