package simulations_test

import (
	"context"
	"errors"
	"fmt"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/beyond/fenced"
	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/locks"
	blocking "redislocklab/stage4_blocking"
	renewal "redislocklab/stage5_renewal"
)

// These tests check that stage 4, stage 5 and fenced never report success after
// the lease has expired and never wait for a hung connection. Package quorum
// has equivalent tests for its lock.

// withEachCall runs a test for TryLock and for Lock of every lock that checks
// its lease.
func withEachCall(t *testing.T, variant any, test func(t *testing.T, p process, acquire func(context.Context) error)) {
	withEachLock(t, waitingLocks, fmt.Sprint("TryLock/", variant), func(t *testing.T, p process) {
		test(t, p, func(ctx context.Context) error {
			taken, err := p.TryLock(ctx, time.Second)
			require.Equal(t, err == nil, taken)
			return err
		})
	})
	withEachLock(t, waitingLocks, fmt.Sprint("Lock/", variant), func(t *testing.T, p process) {
		test(t, p, func(ctx context.Context) error { return p.Locker.(locks.Waiter).Lock(ctx, time.Second) })
	})
}

func TestNoSuccessAfterASlowReply(t *testing.T) {
	for _, delay := range []time.Duration{time.Second, 1001 * time.Millisecond, time.Minute} {
		withEachCall(t, delay, func(t *testing.T, p process, acquire func(context.Context) error) {
			var slow atomic.Bool
			slow.Store(true)
			p.client.AddHook(clienthook.Hook(func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
				err := send(ctx, cmds)
				if err == nil && slow.Load() {
					time.Sleep(delay)
				}
				return err
			}))
			err := acquire(t.Context())
			require.True(t, errors.Is(err, blocking.ErrLost) || errors.Is(err, renewal.ErrLost) || errors.Is(err, fenced.ErrLost), err)
			slow.Store(false)
			time.Sleep(2 * delay)
			require.True(t, contract.Takes(t, p, time.Second), "the lock can be used again")
			require.NoError(t, p.Unlock(t.Context()))
		})
	}
}

// pausingContext pauses the first goroutine that calls Err after pause was set.
type pausingContext struct {
	context.Context
	pause atomic.Int64
}

func (c *pausingContext) Err() error {
	time.Sleep(time.Duration(c.pause.Swap(0)))
	return c.Context.Err()
}

// The reply is in time, but the process is paused before the call returns.
func TestNoSuccessAfterAPause(t *testing.T) {
	for _, pause := range []time.Duration{900 * time.Millisecond, time.Second, time.Minute} {
		for _, method := range []string{"TryLock", "Lock"} {
			withEachLock(t, waitingLocks, fmt.Sprint(method, "/", pause), func(t *testing.T, p process) {
				ctx := &pausingContext{Context: t.Context()}
				p.client.AddHook(clienthook.Hook(func(sendCtx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
					err := send(sendCtx, cmds)
					if err == nil && sendCtx == context.Context(ctx) {
						ctx.pause.Store(int64(pause))
					}
					return err
				}))
				began := time.Now()
				var err error
				if method == "Lock" {
					err = p.Locker.(locks.Waiter).Lock(ctx, time.Second)
				} else {
					_, err = p.TryLock(ctx, time.Second)
				}
				require.Equal(t, pause, time.Since(began), "the pause has happened")
				require.Equal(t, pause < time.Second, err == nil, err)
				_ = p.Unlock(t.Context())
			})
		}
	}
}

// A hangingConn is a connection that calls hang before it closes.
type hangingConn struct {
	net.Conn
	hang func()
}

func (c hangingConn) Close() error {
	c.hang()
	return c.Conn.Close()
}

// The connection for requests works, but the subscription's connection hangs
// until the test is over. This test runs in real time because go-redis holds a
// mutex during the hang, which would stop a fake clock.
func TestNoCallWaitsForItsSubscription(t *testing.T) {
	for _, name := range waitingLocks {
		for _, hangsIn := range []string{"dial", "close"} {
			for _, end := range []string{"success", "cancel"} {
				t.Run(name+"/"+hangsIn+"/"+end, func(t *testing.T) {
					testHangingSubscription(t, name, hangsIn, end == "cancel")
				})
			}
		}
	}
}

func testHangingSubscription(t *testing.T, name, hangsIn string, cancels bool) {
	server := miniredis.RunT(t)
	subscribes, over := make(chan struct{}), make(chan struct{})
	var dials atomic.Int64
	client := redis.NewClient(&redis.Options{Addr: server.Addr(), Dialer: func(_ context.Context, network, addr string) (net.Conn, error) {
		if dials.Add(1) != 2 {
			return net.Dial(network, addr)
		}
		close(subscribes)
		if hangsIn == "dial" {
			<-over
		}
		conn, err := net.Dial(network, addr)
		return hangingConn{conn, func() { <-over }}, err
	}})
	defer client.Close()
	defer close(over)
	subject, err := simulations.FindSubject(name, beyond.Columns())
	require.NoError(t, err)
	lock := subject.New(client, "order")
	require.NoError(t, server.Set(orderKey, "other"))
	server.SetTTL(orderKey, 50*time.Millisecond) // the waiter tries again this often

	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	result := make(chan error, 1)
	go func() { result <- lock.(locks.Waiter).Lock(ctx, time.Minute) }()
	<-subscribes
	if hangsIn == "close" {
		require.Eventually(t, func() bool { return server.Exists(orderKey + ":waiters") }, 20*time.Second, time.Millisecond)
	}
	if cancels {
		cancel()
	} else {
		server.Del(orderKey)
	}
	select {
	case err = <-result:
	case <-time.After(20 * time.Second):
		t.Fatal("Lock waits for the connection of its subscription")
	}
	if !cancels {
		require.NoError(t, err)
		require.NoError(t, lock.Unlock(t.Context()))
		return
	}
	require.ErrorIs(t, err, context.Canceled)
	require.Eventually(t, func() bool { return !server.Exists(orderKey + ":waiters") },
		20*time.Second, time.Millisecond, "the waiter leaves the queue")
}
