package contract

import (
	"bytes"
	"context"
	"net"
	"strconv"
	"strings"
	"sync/atomic"

	"github.com/redis/go-redis/v9"
)

// commandCounter is a hook that counts the commands of a client, except PING and HELLO, which is the whole handshake
// of a simulated client. It reads the connections, because a Wire sees neither subscriptions nor a pipeline that begins
// with PING.
type commandCounter struct{ commands atomic.Int64 }

func (c *commandCounter) total() int64 { return c.commands.Load() }

func (c *commandCounter) DialHook(next redis.DialHook) redis.DialHook {
	return func(ctx context.Context, network, addr string) (net.Conn, error) {
		conn, err := next(ctx, network, addr)
		if err != nil {
			return nil, err
		}
		return &countedConn{Conn: conn, counter: c}, nil
	}
}

func (*commandCounter) ProcessHook(next redis.ProcessHook) redis.ProcessHook { return next }

func (*commandCounter) ProcessPipelineHook(next redis.ProcessPipelineHook) redis.ProcessPipelineHook {
	return next
}

type countedConn struct {
	net.Conn
	counter *commandCounter
	pending []byte // the beginning of a command whose end has not been written yet
}

func (c *countedConn) Write(data []byte) (int, error) {
	c.pending = append(c.pending, data...)
	for {
		name, rest, complete := cutCommand(c.pending)
		if !complete {
			return c.Conn.Write(data)
		}
		c.pending = rest
		if !strings.EqualFold(name, "ping") && !strings.EqualFold(name, "hello") {
			c.counter.commands.Add(1)
		}
	}
}

// cutCommand removes the first command from data, which is in the Redis protocol: an array of bulk strings.
func cutCommand(data []byte) (name string, rest []byte, complete bool) {
	words, rest, complete := cutLength(data)
	for i := range words {
		var length int
		length, rest, complete = cutLength(rest)
		if !complete || len(rest) < length+len("\r\n") {
			return "", nil, false
		}
		if i == 0 {
			name = string(rest[:length])
		}
		rest = rest[length+len("\r\n"):]
	}
	return name, rest, complete
}

// cutLength removes the first line, such as "*3" or "$5", and returns its number.
func cutLength(data []byte) (length int, rest []byte, complete bool) {
	line, rest, found := bytes.Cut(data, []byte("\r\n"))
	length, err := strconv.Atoi(strings.TrimLeft(string(line), "*$"))
	return length, rest, found && err == nil
}
