package appcheck

import (
	"context"
	"fmt"
	"io"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/faults"
)

// breakingConn breaks once, after the server has sent a reply, when the counter has reached 0.
type breakingConn struct {
	net.Conn
	replies *atomic.Int32
}

func (c breakingConn) Read(data []byte) (int, error) {
	n, err := c.Conn.Read(data)
	if c.replies.Add(-1) == 0 {
		// The server executes the rest of a pipeline before it closes its side.
		_ = c.Conn.(*net.TCPConn).CloseWrite()
		_, _ = io.Copy(io.Discard, c.Conn)
		return 0, io.EOF
	}
	return n, err
}

// A real client with default retries is the reference: Resend must lead to the same reply and the same data.
func TestResendIsWhatADefaultClientDoes(t *testing.T) {
	twice := func(p redis.Pipeliner) error {
		p.Incr(context.Background(), "n")
		p.Incr(context.Background(), "n")
		return nil
	}
	script := redis.NewScript(`return redis.call("incr", "n")`)
	for name, test := range map[string]struct {
		reply int32 // that is lost
		send  func(context.Context, *redis.Client) any
	}{
		"command":    {1, func(ctx context.Context, c *redis.Client) any { return c.Incr(ctx, "n") }},
		"lock":       {1, func(ctx context.Context, c *redis.Client) any { return c.SetNX(ctx, "n", 1, time.Minute) }},
		"new script": {2, func(ctx context.Context, c *redis.Client) any { return script.Run(ctx, c, nil) }},
		"pipeline":   {1, func(ctx context.Context, c *redis.Client) any { cmds, _ := c.Pipelined(ctx, twice); return cmds }},
	} {
		t.Run(name, func(t *testing.T) {
			program := func(ctx context.Context, client *redis.Client, log func(any)) {
				log(test.send(ctx, client))
				log(client.Get(ctx, "n").Val())
			}
			var want []string
			for _, lost := range []int32{0, test.reply} {
				want = append(want, logOf(program, breakingClient(t, lost)))
			}
			require.NotEqual(t, want[0], want[1])
			require.ElementsMatch(t, want, logsOf(t, within(0, faults.KindResend), program))
		})
	}
}

func logOf(program func(context.Context, *redis.Client, func(any)), client *redis.Client) string {
	var log []string
	program(context.Background(), client, func(entry any) { log = append(log, fmt.Sprint(entry)) })
	return strings.Join(log, " ")
}

// breakingClient returns a client of a new server that loses its nth reply, from 1.
func breakingClient(t *testing.T, nth int32) *redis.Client {
	replies := new(atomic.Int32)
	client := redis.NewClient(&redis.Options{
		Addr: miniredis.RunT(t).Addr(), Protocol: 2,
		Dialer: func(_ context.Context, network, address string) (net.Conn, error) {
			conn, err := net.Dial(network, address)
			return breakingConn{conn, replies}, err
		},
	})
	t.Cleanup(func() { _ = client.Close() })
	require.NoError(t, client.Ping(t.Context()).Err())
	_, err := client.Pipelined(t.Context(), func(p redis.Pipeliner) error { return p.Ping(t.Context()).Err() })
	require.NoError(t, err) // a pipeline may have a connection of its own, whose handshake must not count
	replies.Store(nth)
	return client
}

func TestTransactionsAndWatchedCommandsAreNotResent(t *testing.T) {
	increment := func(p redis.Pipeliner) error { return p.Incr(context.Background(), "n").Err() }
	for lost, send := range map[int32]function{
		1: func(ctx context.Context, client *redis.Client) { _, _ = client.TxPipelined(ctx, increment) },
		2: func(ctx context.Context, client *redis.Client) {
			_ = client.Watch(ctx, func(tx *redis.Tx) error { return tx.Incr(ctx, "n").Err() }, "n")
		},
	} {
		program := func(ctx context.Context, client *redis.Client, log func(any)) {
			send(ctx, client)
			log(client.Get(ctx, "n").Val())
		}
		require.Equal(t, "1", logOf(program, breakingClient(t, lost)))
		require.Equal(t, []string{"1"}, logsOf(t, within(0, faults.KindResend), program))
	}
}

func TestAnythingCanHappenBeforeTheSecondAttempt(t *testing.T) {
	increment := func(ctx context.Context, client *redis.Client, log func(any)) { log(client.Incr(ctx, "n").Val()) }
	add := func(ctx context.Context, client *redis.Client, _ func(any)) { client.IncrBy(ctx, "n", 10) }
	require.Contains(t, logsOf(t, within(0, faults.KindResend), add, func(ctx context.Context, client *redis.Client, log func(any)) {
		log(client.SetArgs(ctx, "n", 1, redis.SetArgs{Get: true}).Val())
	}), "11")

	const countIfFree = `if redis.call("set", "lock", 1, "px", 10000, "nx") then return redis.call("incr", "n") end return 0`
	require.ElementsMatch(t, []string{"1", "0", "2"}, logsOf(t, within(1, faults.KindResend), func(ctx context.Context, client *redis.Client, log func(any)) {
		log(client.Eval(ctx, countIfFree, nil).Val())
	}))

	bounds := within(0, faults.KindResend)
	bounds.Faults = 5
	require.ElementsMatch(t, []string{"1", "2", "3", "4"}, logsOf(t, bounds, increment))
}

func TestCallerSeesNothingOfTheLostReply(t *testing.T) {
	logs := logsOf(t, within(0, faults.KindResend), func(ctx context.Context, client *redis.Client, log func(any)) {
		client.Eval(ctx, `redis.call("del", "jobs") return redis.call("rpush", "jobs", "job")`, nil)
		log(client.BLPop(ctx, time.Second, "jobs").Val())
	})
	require.ElementsMatch(t, []string{"[jobs job]", "[]"}, logs)
}
