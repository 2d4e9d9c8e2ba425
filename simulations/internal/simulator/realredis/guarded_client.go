package realredis

import (
	"context"
	"errors"
	"net"
	"slices"
	"strconv"
	"syscall"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/support/resp"
)

// newGuardedClient returns a client that behaves like a plain one, but calls refuse instead of sending a command that [Guard]
// forbids. It guards the connections, because WithTimeout drops a hook.
func newGuardedClient(options redis.Options, lock string, refuse func(error)) *redis.Client {
	plain := redis.NewClient(&options) // only a client's options have the defaults, such as the dial timeout
	defer plain.Close()
	dial := plain.Options().Dialer

	handshake := []string{"select", strconv.Itoa(options.DB)}
	check := func(command []string) error {
		if slices.Equal(command, handshake) {
			return nil
		}
		err := Guard(command, lock)
		if err != nil {
			refuse(err)
		}
		return err
	}
	options.Dialer = func(ctx context.Context, network, address string) (net.Conn, error) {
		conn, err := dial(ctx, network, address)
		if err != nil {
			return nil, err
		}
		guarded := &guardedConn{Conn: conn, check: check}
		if socket, ok := conn.(syscall.Conn); ok {
			return guardedSocket{guarded, socket}, nil
		}
		return guarded, nil
	}
	return redis.NewClient(&options)
}

// guardedConn checks each command before it writes the command's end. Redis ignores a command that is not complete.
type guardedConn struct {
	net.Conn
	check   func(command []string) error
	pending []byte // not checked yet; a forbidden command stays here, so that every later Write fails too
}

func (c *guardedConn) Write(data []byte) (int, error) {
	c.pending = append(c.pending, data...)
	for {
		command, rest, err := resp.CutCommand(c.pending)
		if errors.Is(err, resp.ErrIncomplete) {
			return c.Conn.Write(data)
		}
		if err != nil {
			return 0, err
		}
		if err := c.check(command); err != nil {
			return 0, err
		}
		c.pending = rest
	}
}

// guardedSocket also exposes the socket, which go-redis needs to notice that the server has closed an idle connection.
type guardedSocket struct {
	*guardedConn
	syscall.Conn
}
