//go:build unix && long

package realredis_test

import (
	"context"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
)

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
