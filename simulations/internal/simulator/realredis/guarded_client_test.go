package realredis

import (
	"bytes"
	"context"
	"crypto/tls"
	"io"
	"net"
	"slices"
	"syscall"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/resp"
	"redislocklab/simulations/internal/support/testlevel"
)

// limitedConn accepts bytes until it has no more room.
type limitedConn struct {
	net.Conn
	written bytes.Buffer
	room    int
}

func (c *limitedConn) Write(data []byte) (int, error) {
	n, _ := c.written.Write(data[:min(len(data), c.room-c.written.Len())])
	if n < len(data) {
		return n, io.ErrShortWrite
	}
	return n, nil
}

func guard(conn net.Conn) net.Conn {
	return &guardedConn{Conn: conn, check: func(command []string) error { return Guard(command, "own") }}
}

func TestGuardedConnReportsWhatItHasWritten(t *testing.T) {
	data := slices.Concat(resp.Encode([]string{"set", "own", "1"}), resp.Encode([]string{"get", "own"}))
	for size := 1; size <= len(data); size++ {
		for room := range len(data) + 1 {
			server := &limitedConn{room: room}
			conn, reported := guard(server), 0
			for chunk := range slices.Chunk(data, size) {
				n, err := conn.Write(chunk)
				reported += n
				require.Equal(t, string(data[:reported]), server.written.String())
				require.Equal(t, n < len(chunk), err != nil)
			}
			require.Equal(t, room, reported)
		}
	}
}

func TestGuardedConnNeverCompletesAForbiddenCommand(t *testing.T) {
	allowed := resp.Encode([]string{"get", "own"})
	for _, forbidden := range [][]byte{resp.Encode([]string{"del", "own", "stock"}), []byte("FLUSHALL\r\n")} {
		data := slices.Concat(allowed, forbidden, allowed)
		for size := 1; size <= len(data); size++ {
			server := &limitedConn{room: len(data)}
			conn := guard(server)
			var err error
			for chunk := range slices.Chunk(data, size) { // it goes on after an error
				_, err = conn.Write(chunk)
			}
			require.Error(t, err)
			require.Less(t, server.written.Len(), len(allowed)+len(forbidden))
		}
	}
}

// dialGuarded connects a guarded client to a server that never replies.
func dialGuarded(t *testing.T, config *tls.Config) (net.Conn, error) {
	silent, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = silent.Close() })
	client := newGuardedClient(redis.Options{Addr: silent.Addr().String(), TLSConfig: config}, "own", func(error) {})
	t.Cleanup(func() { _ = client.Close() })
	return client.Options().Dialer(t.Context(), "tcp", silent.Addr().String())
}

func TestGuardedClientExposesItsSocketToTheHealthCheck(t *testing.T) {
	conn, err := dialGuarded(t, nil)
	require.NoError(t, err)
	defer conn.Close()
	require.Implements(t, (*syscall.Conn)(nil), conn)
	_, err = conn.Write(resp.Encode([]string{"flushall"}))
	require.ErrorAs(t, err, new(Forbidden))
}

func TestGuardedClientGivesUpOnASilentTLSServer(t *testing.T) {
	testlevel.Long(t) // the default timeout is five seconds
	t.Parallel()
	conn, err := dialGuarded(t, new(tls.Config))
	require.ErrorIs(t, err, context.DeadlineExceeded)
	require.Nil(t, conn)
}
