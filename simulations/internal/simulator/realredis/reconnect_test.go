//go:build unix && long

package realredis_test

import (
	"context"
	"errors"
	"fmt"
	"net"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/embedded"
	renewal "redislocklab/stage5_renewal"
)

// The manual asks for a TTL of at least ten seconds, and of twice the outage including a second for reconnecting. The
// clock is simulated, because a real restart on a busy machine would take longer than planned.
func TestOutageWithManyHolders(t *testing.T) {
	for _, ttl := range []time.Duration{10 * time.Second, 30 * time.Second} {
		for _, holders := range []int{1, 20, 100} {
			for _, outage := range []time.Duration{ttl/2 - time.Second, ttl / 2} { // the second one tests the margin
				require.Zero(t, lostInOutage(t, ttl, outage, holders), "TTL %s, outage %s, %d holders", ttl, outage, holders)
			}
		}
	}
}

// Twice the outage is not enough for a short TTL, once the holders' failed dials have made go-redis slow down.
func TestOutageWithAShortTTL(t *testing.T) {
	const ttl = 2 * time.Second
	require.Zero(t, lostInOutage(t, ttl, ttl/2, 1))
	require.Positive(t, lostInOutage(t, ttl, ttl/2, 100))
}

// lostInOutage returns how many holders on one client lose their locks. They begin one after another, and the outage
// begins just before the first holder's renewal.
func lostInOutage(t *testing.T, ttl, outage time.Duration, holders int) int {
	var lost atomic.Int32
	synctest.Test(t, func(t *testing.T) {
		server := &restartable{Server: embedded.New()}
		defer server.Close()
		client := redis.NewClient(&redis.Options{Addr: "127.0.0.1:0", Dialer: server.dial, PoolSize: 20}) // the default on two cores
		var wg sync.WaitGroup
		for i := range holders {
			wg.Go(func() {
				time.Sleep(ttl * 3 / 10 * time.Duration(i) / time.Duration(holders))
				err := renewal.WithLock(t.Context(), client, fmt.Sprint(i), ttl, 0, func(context.Context) error {
					time.Sleep(2 * ttl)
					return nil
				})
				if errors.Is(err, renewal.ErrLost) {
					lost.Add(1)
				} else {
					assert.NoError(t, err)
				}
			})
		}
		time.Sleep(ttl/3 - ttl/100)
		server.restart(outage)
		wg.Wait()
		require.NoError(t, client.Close())
		time.Sleep(time.Minute) // until go-redis has stopped dialing
	})
	return int(lost.Load())
}

// restartable is an embedded Redis that keeps its keys across a restart.
type restartable struct {
	*embedded.Server
	down  atomic.Bool
	conns sync.Map // a set of net.Conn
}

func (s *restartable) dial(context.Context, string, string) (net.Conn, error) {
	if s.down.Load() {
		return nil, &net.OpError{Op: "dial", Net: "tcp", Err: syscall.ECONNREFUSED}
	}
	conn, err := s.Dial()
	if err == nil {
		s.conns.Store(conn, true)
	}
	return conn, err
}

// restart closes all connections and refuses new ones during the outage.
func (s *restartable) restart(outage time.Duration) {
	s.down.Store(true)
	for conn := range s.conns.Range {
		_ = conn.(net.Conn).Close()
	}
	time.Sleep(outage)
	s.down.Store(false)
}
