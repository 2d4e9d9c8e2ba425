package simulations_test

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/locks"
)

// These tests run the locks that wait or renew on a network that is slow, or
// that delays or loses a command.

var (
	waitingLocks  = []string{"stage4_blocking", "stage5_renewal", "fenced"}
	renewingLocks = []string{"stage5_renewal", "fenced", "quorum"}
)

const orderKey = "lock:{order}"

// process is one lock on an empty server. The quorum has this server as its
// only node.
type process struct {
	locks.Locker
	client, observer redis.UniversalClient
	wire             *contract.Wire
}

// withEachLock runs a test once for each of the named locks.
func withEachLock(t *testing.T, names []string, variant any, test func(*testing.T, process)) {
	for _, name := range names {
		subject, err := simulations.FindSubject(name, beyond.Columns())
		require.NoError(t, err)
		t.Run(fmt.Sprint(name, "/", variant), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				server := embedded.New()
				p := process{client: server.Connect(), observer: server.Connect()}
				defer func() {
					_, _ = p.client.Close(), p.observer.Close()
					time.Sleep(5 * time.Second) // lets go-redis's goroutines exit
					server.Close()
				}()
				p.wire = contract.NewWire(t, p.client)
				if subject.NewOn != nil {
					p.Locker = subject.NewOn([]redis.UniversalClient{p.client}, "order")
				} else {
					p.Locker = subject.New(p.client, "order")
				}
				test(t, p)
			})
		})
	}
}

// waitBehind calls Lock while a crashed process holds the lock for the given
// lease.
func (p process) waitBehind(t *testing.T, lease, ttl time.Duration) error {
	require.NoError(t, p.observer.Set(t.Context(), orderKey, "crashed", lease).Err())
	return p.Locker.(locks.Waiter).Lock(t.Context(), ttl)
}

// failCommands makes the nth command fail if fails(n) is true, counting from 1.
func (p process) failCommands(fails func(n int64) bool) {
	var sent atomic.Int64
	p.client.AddHook(clienthook.Hook(func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
		if cmds[0].Name() == "evalsha" && fails(sent.Add(1)) {
			return clienthook.Fail(cmds, contract.ErrCut)
		}
		return send(ctx, cmds)
	}))
}

// All commands from an earlier acquisition and from a failed attempt reach
// Redis again while the lock is held.
func TestLateRequestNeverShortensTheLease(t *testing.T) {
	const ttl = 30 * time.Second
	for _, earlier := range []time.Duration{time.Second, ttl - time.Millisecond, ttl, time.Minute} {
		withEachLock(t, append(waitingLocks, "quorum"), earlier, func(t *testing.T, p process) {
			require.True(t, contract.Takes(t, p, earlier))
			time.Sleep(earlier / 2)
			require.NoError(t, p.Unlock(t.Context()))
			p.wire.Cut()
			_, err := p.TryLock(t.Context(), earlier)
			require.ErrorIs(t, err, contract.ErrCut)
			p.wire.Mend()

			require.True(t, contract.Takes(t, p, ttl))
			for _, late := range p.wire.Arguments() {
				require.NoError(t, p.observer.Do(t.Context(), late...).Err())
				require.GreaterOrEqual(t, p.observer.PTTL(t.Context(), orderKey).Val(), ttl, late)
			}
			require.NoError(t, p.Unlock(t.Context()))
		})
	}
}

func TestSecondAttemptGetsAWholeLease(t *testing.T) {
	for _, ttl := range []time.Duration{100 * time.Millisecond, time.Second, time.Minute} {
		withEachLock(t, append(waitingLocks, "quorum"), ttl, func(t *testing.T, p process) {
			p.wire.LoseReply()
			_, err := p.TryLock(t.Context(), time.Second)
			require.ErrorIs(t, err, contract.ErrCut)
			time.Sleep(500 * time.Millisecond)
			require.True(t, contract.Takes(t, p, ttl))
			require.GreaterOrEqual(t, p.observer.PTTL(t.Context(), orderKey).Val(), ttl)
			require.NoError(t, p.Unlock(t.Context()))
		})
	}
}

// Every second command fails, after sleeps that are shorter and longer than the
// waiter's TTL.
func TestSingleFailuresDoNotEndAWait(t *testing.T) {
	for _, ttl := range []time.Duration{100 * time.Millisecond, 2 * time.Second, 10 * time.Second, time.Minute} {
		for parity := range int64(2) {
			withEachLock(t, waitingLocks, fmt.Sprint(ttl, "/", parity), func(t *testing.T, p process) {
				waiting := true
				p.failCommands(func(n int64) bool { return waiting && n%2 == parity })
				require.NoError(t, p.waitBehind(t, 35*time.Second, ttl))
				waiting = false
				require.NoError(t, p.Unlock(t.Context()))
			})
		}
	}
}

func TestSingleFailuresDoNotEndALease(t *testing.T) {
	withEachLock(t, renewingLocks, "every second renewal", func(t *testing.T, p process) {
		require.True(t, contract.Takes(t, p, 3*time.Second))
		p.failCommands(func(n int64) bool { return n < 20 && n%2 == 1 })
		time.Sleep(30500 * time.Millisecond)
		require.NoError(t, p.Unlock(t.Context()))
	})
}

func TestOutageEndsAWaitOneTTLAfterTheFirstFailure(t *testing.T) {
	const firstFailure = 10 * time.Second // the longest sleep of a waiter
	for _, ttl := range []time.Duration{time.Second, 20 * time.Second} {
		withEachLock(t, waitingLocks, ttl, func(t *testing.T, p process) {
			began := time.Now()
			time.AfterFunc(time.Second, p.wire.Cut)
			require.ErrorIs(t, p.waitBehind(t, time.Hour, ttl), contract.ErrCut)
			require.WithinDuration(t, began.Add(firstFailure+ttl), time.Now(), 100*time.Millisecond)
		})
	}
}

// Three commands that each go unanswered for five seconds count as a
// fifteen-second outage.
func TestTimeOfAFailedCommandCounts(t *testing.T) {
	for ttl, want := range map[time.Duration]error{14 * time.Second: contract.ErrCut, 16 * time.Second: nil} {
		withEachLock(t, waitingLocks, ttl, func(t *testing.T, p process) {
			p.failCommands(func(n int64) bool {
				fails := n >= 2 && n <= 4
				if fails {
					time.Sleep(5 * time.Second)
				}
				return fails
			})
			require.ErrorIs(t, p.waitBehind(t, 20*time.Second, ttl), want)
			_ = p.Unlock(t.Context())
		})
	}
}

// delayCommands makes each round trip take the given time.
func (p process) delayCommands(roundTrip time.Duration) {
	p.client.AddHook(clienthook.Hook(func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
		if cmds[0].Name() == "evalsha" {
			time.Sleep(roundTrip)
		}
		return send(ctx, cmds)
	}))
}

// The client is closed during the first request, during the second one, and
// during a sleep.
func TestClosedClientEndsAWait(t *testing.T) {
	const roundTrip = 10 * time.Millisecond
	for _, after := range []time.Duration{roundTrip / 2, roundTrip * 3 / 2, time.Second} {
		withEachLock(t, waitingLocks, after, func(t *testing.T, p process) {
			p.delayCommands(roundTrip)
			began := time.Now()
			time.AfterFunc(after, func() { _ = p.client.Close() })
			require.ErrorIs(t, p.waitBehind(t, time.Hour, time.Minute), redis.ErrClosed)
			require.WithinDuration(t, began.Add(after), time.Now(), 200*time.Millisecond)
			require.LessOrEqual(t, p.wire.Sent(), 4)
		})
	}
}

func TestClosedClientEndsAWatchdog(t *testing.T) {
	withEachLock(t, renewingLocks, "closed", func(t *testing.T, p process) {
		require.True(t, contract.Takes(t, p, time.Second))
		synctest.Wait()
		sent := p.wire.Sent()
		require.NoError(t, p.client.Close())
		time.Sleep(time.Minute)
		require.LessOrEqual(t, p.wire.Sent(), sent+2)
		require.ErrorContains(t, p.Unlock(t.Context()), "lost")
	})
}

func TestSlowWaiterJoinsAndLeavesTheQueue(t *testing.T) {
	for _, ms := range []time.Duration{1, 99, 100, 101, 300} {
		withEachLock(t, waitingLocks, ms*time.Millisecond, func(t *testing.T, p process) {
			p.delayCommands(ms * time.Millisecond)
			queued := make(chan int64, 1)
			time.AfterFunc(2*time.Second, func() { queued <- p.observer.LLen(t.Context(), orderKey+":waiters").Val() })
			require.NoError(t, p.waitBehind(t, 30*time.Second, time.Second))
			require.EqualValues(t, 1, <-queued)
			require.LessOrEqual(t, p.wire.Sent(), 10)
			require.Zero(t, p.observer.Exists(t.Context(), orderKey+":waiters").Val(), "the holder has left the queue")
			require.NoError(t, p.Unlock(t.Context()))
		})
	}
}
