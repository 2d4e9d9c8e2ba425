//go:build unix && long

package realredis_test

import (
	"context"
	"fmt"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/locks"
)

// The race "resent" on a client with default options, which sends a command again if it gets no reply. There
// is no other client, so every "not held" is wrong.
func TestDefaultClientResendsCommands(t *testing.T) {
	server := realredis.Start(t)
	for i, subject := range beyond.Columns() {
		t.Run(subject.Name, func(t *testing.T) {
			skipWithoutDelex(t, subject, asRedis(server).Connect)
			var wrong []string
			for nth := 1; ; nth++ {
				complaint, resent := lockAndResend(t, server, subject, nth)
				if !resent {
					require.Greater(t, nth, 2, "TryLock and Unlock send something")
					break
				}
				if complaint != "" {
					wrong = append(wrong, fmt.Sprintf("command %d: %s", nth, complaint))
				}
			}
			require.Equal(t, simulations.Cell("resent", i) == verdict.Broken, wrong != nil, "%q", wrong)
		})
	}
}

// lockAndResend acquires and releases the lock. The connection is cut after the nth command, so that the
// client resends it. It returns what was wrong with the results, and whether there was an nth command.
func lockAndResend(t *testing.T, server *realredis.Server, subject locks.Subject, nth int) (complaint string, resent bool) {
	name, ctx := fmt.Sprint(subject.Name, " ", nth), context.Background()
	var sent atomic.Int32
	connection := newProxy(t, server)
	connection.cutAfter = func(request string) bool {
		fromLock := strings.Contains(request, name) // and not from the client's handshake
		return fromLock && sent.Add(1) == int32(nth)
	}
	clients := []redis.UniversalClient{autoClose(t, redis.NewClient(&redis.Options{Addr: connection.Addr().String()}))}
	for range subject.Servers() - 1 {
		clients = append(clients, autoClose(t, realredis.Start(t).Client()))
	}
	direct := append([]redis.UniversalClient{autoClose(t, server.Client())}, clients[1:]...)
	keys := func() (n int) {
		for _, client := range direct {
			n += int(client.Exists(ctx, subject.KeyOf(name)).Val())
		}
		return n
	}
	// A quorum returns when a majority has replied. The remaining node may be the one whose commands are counted, and Unlock
	// would withdraw its request.
	awaitAllNodes := func(wantKeys int) {
		if len(direct) > 1 {
			require.Eventually(t, func() bool { return keys() == wantKeys }, time.Minute/2, time.Millisecond)
		}
	}

	lock := subject.Holder(clients, name)
	taken, err := lock.TryLock(ctx, time.Minute)
	require.NoError(t, err)
	awaitAllNodes(len(direct))
	if !taken && keys() > 0 {
		complaint = "TryLock reports that another process holds the lock"
	}
	err = lock.Unlock(ctx)
	awaitAllNodes(0)
	if taken && err != nil && keys() == 0 {
		complaint = "Unlock returns: " + err.Error()
	}
	return complaint, sent.Load() >= int32(nth)
}

// The race "lost-reply" depends on the client. With MaxRetries -1, TryLock returns an error, and the next attempt must
// recognize its own key. A default client sends the command again, so that a token is enough.
func TestLostReplyDependsOnTheClient(t *testing.T) {
	server := realredis.Start(t)
	for i, subject := range beyond.Columns() {
		if subject.Nodes > 1 {
			continue
		}
		for maxRetries, wantLocked := range map[int]bool{
			-1: simulations.Cell("lost-reply", i) == verdict.Holds,
			0:  subject.Name != "stage1_setnx", // 0 is the default, and stage 1 has no token
		} {
			t.Run(fmt.Sprint(subject.Name, " MaxRetries ", maxRetries), func(t *testing.T) {
				skipWithoutDelex(t, subject, asRedis(server).Connect)
				connection := newProxy(t, server)
				var cut atomic.Bool
				connection.cutAfter = func(request string) bool {
					isProbe := strings.Contains(strings.ToUpper(request), "\r\nDELEX\r\n") // native tests for DELEX before its SET
					return strings.Contains(request, t.Name()) && !isProbe && !cut.Swap(true)
				}
				client := autoClose(t, redis.NewClient(&redis.Options{Addr: connection.Addr().String(), MaxRetries: maxRetries}))
				lock := subject.New(client, t.Name())
				locked, err := lock.TryLock(t.Context(), time.Minute)
				require.Equal(t, maxRetries == -1, err != nil, "%v", err)
				if err != nil {
					locked = contract.Takes(t, lock, time.Minute)
				}
				require.Equal(t, wantLocked, locked)
				if locked {
					require.NoError(t, lock.Unlock(t.Context())) // ends the renewal
				}
			})
		}
	}
}

// A DEL that is sent twice can delete the lock of the next holder, as the doc comments of stages 1 and 2 say.
// The other locks compare the token first.
func TestLockIsAcquiredBeforeDELIsResent(t *testing.T) {
	server := realredis.Start(t)
	for i, subject := range beyond.Columns() {
		if subject.Nodes > 1 {
			continue
		}
		t.Run(subject.Name, func(t *testing.T) {
			skipWithoutDelex(t, subject, asRedis(server).Connect)
			ctx, observer := context.Background(), autoClose(t, server.Client())
			connection, b := newProxy(t, server), subject.New(autoClose(t, server.Client()), subject.Name)
			var unlocking, cut atomic.Bool
			connection.cutAfter = func(request string) bool {
				if !unlocking.Load() || !strings.Contains(request, subject.Name) {
					return false
				}
				if observer.Exists(ctx, subject.KeyOf(subject.Name)).Val() == 0 && cut.Load() { // the command is resent
					taken, err := b.TryLock(ctx, time.Minute)
					return !taken || err != nil
				}
				return !strings.Contains(strings.ToLower(request), "\r\nget\r\n") && !cut.Swap(true)
			}
			lock := subject.New(autoClose(t, redis.NewClient(&redis.Options{Addr: connection.Addr().String()})), subject.Name)
			require.True(t, contract.Takes(t, lock, time.Minute))
			require.NoError(t, lock.Unlock(ctx)) // the server has loaded the scripts now
			require.True(t, contract.Takes(t, lock, time.Minute))
			unlocking.Store(true)
			_ = lock.Unlock(ctx)
			require.Equal(t, i < 2, b.Unlock(ctx) != nil, "B has lost its lock")
		})
	}
}

// connectionCutter closes the connection of a client during its next command that contains a word: after
// half of the request, or after the whole request and before the reply.
type connectionCutter struct {
	word        atomic.Pointer[string] // nil: nothing is cut
	halfRequest bool
	cuts        atomic.Int32
}

func (c *connectionCutter) cutNext(word string) { c.word.Store(&word) }

// install is an option for a client.
func (c *connectionCutter) install(options *redis.Options) { options.Dialer = c.dial }

func (c *connectionCutter) dial(ctx context.Context, network, addr string) (net.Conn, error) {
	conn, err := (&net.Dialer{}).DialContext(ctx, network, addr)
	return cuttableConn{conn, c}, err
}

type cuttableConn struct {
	net.Conn
	cutter *connectionCutter
}

func (c cuttableConn) Write(request []byte) (int, error) {
	word := c.cutter.word.Load()
	if word == nil || !strings.Contains(string(request), *word) || !c.cutter.word.CompareAndSwap(word, nil) {
		return c.Conn.Write(request)
	}
	defer c.Conn.Close()
	c.cutter.cuts.Add(1)
	if c.cutter.halfRequest {
		return c.Conn.Write(request[:len(request)/2])
	}
	n, err := c.Conn.Write(request)
	_, _ = c.Conn.Read(make([]byte, 1)) // the server has executed the request when its reply begins
	return n, err
}

func TestConnectionIsCutDuringACommand(t *testing.T) {
	for name, halfRequest := range map[string]bool{"after the request": false, "after half of it": true} {
		t.Run(name, func(t *testing.T) {
			testExclusion(t, func(x *exclusionTest, _, b *client) {
				cutter := &connectionCutter{halfRequest: halfRequest}
				a := x.client("A", cutter.install)

				cutter.cutNext(x.name) // TryLock
				_, err := a.TryLock(context.Background(), lease)
				x.Error(err)
				x.EqualValues(1, cutter.cuts.Load())
				a.mustLock() // finds out whether TryLock has acquired the lock
				b.mustNotLock()

				bLocks := b.lockAsync()
				cutter.cutNext(x.name) // a renewal
				x.Eventually(func() bool { return cutter.cuts.Load() == 2 }, limit, tick, "no renewal")
				time.Sleep(lease)
				x.awaitRenewal() // the next command is Unlock
				x.NoError(a.Context().Err(), "the next renewal has kept it")

				cutter.cutNext(x.name) // Unlock
				x.Error(a.unlock())
				x.EqualValues(3, cutter.cuts.Load())
				_ = a.Unlock(context.Background()) // "not held" if Redis has executed the first one
				x.NoError(await(bLocks))
				x.NoError(b.unlock())

				cutter.cutNext(x.name) // Lock
				a.mustLock()
				x.EqualValues(4, cutter.cuts.Load())
				x.NoError(a.unlock())
			})
		})
	}
}
