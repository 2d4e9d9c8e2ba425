package external

import (
	"context"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/support/testlevel"
)

// A transaction is one step, however it arrives. If it is lost, the server must forget what it has queued.
func TestLostTransaction(t *testing.T) {
	server := embedded.New()
	defer server.Close()
	client := server.Connect()
	defer client.Close()
	var steps atomic.Int64
	client.AddHook(clienthook.Hook(func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
		if steps.Add(1) == 2 {
			return clienthook.Fail(cmds, net.ErrClosed)
		}
		return send(ctx, cmds)
	}))
	replies := repliesTo(t, connectThroughLab(t, client), "3", "SET lock one; MULTI; PEXPIRE lock 9000; DEL lock; EXEC; GET lock")
	require.Equal(t, "+OK\r\n+OK\r\n+QUEUED\r\n+QUEUED\r\n-ERR\n$3\r\none\r\n", withoutWording(replies))
	require.EqualValues(t, 3, steps.Load())
	require.Equal(t, 1, server.Look("lock").Sets, "the judge must not see a renewal that was only queued")
}

// After a failover, a connection keeps its protocol, and EXEC does not succeed without its WATCH.
func TestLinkBreaks(t *testing.T) {
	testlevel.Long(t)
	server := realredis.Start(t)
	direct, client := server.Client(), server.Client()
	defer direct.Close()
	defer client.Close()
	c := dial(t, connectThroughLab(t, client))
	c.ask("WATCH", "lock")
	require.NoError(t, direct.ClientKillByFilter(t.Context(), "TYPE", "normal").Err())
	require.Eventually(t, func() bool { return c.ask("HGETALL", "lock") == "*0\r\n" }, 10*time.Second, time.Millisecond)
	c.ask("MULTI")
	c.ask("DEL", "lock")
	require.Equal(t, "-ERR the connection broke after WATCH\r\n", c.ask("EXEC"))
	c.ask("MULTI")
	require.Equal(t, "*0\r\n", c.ask("EXEC"))
}

// BLPOP outlasts the time limit of the lab's client, and ends when the program closes its connection.
func TestBlockedCommand(t *testing.T) {
	testlevel.Long(t)
	server := realredis.Start(t)
	const limit = time.Second / 2
	direct, client := server.Client(), server.Client(func(o *redis.Options) { o.ReadTimeout = limit })
	defer direct.Close()
	defer client.Close()
	blocked := func(count string) func() bool {
		return func() bool { return direct.InfoMap(t.Context(), "clients").Item("Clients", "blocked_clients") == count }
	}
	c := dial(t, connectThroughLab(t, client))
	c.send("BLPOP", "released", "0")
	require.Eventually(t, blocked("1"), 10*time.Second, time.Millisecond)
	time.Sleep(limit + limit/5)
	require.True(t, blocked("1")())
	require.NoError(t, c.Close())
	require.Eventually(t, blocked("0"), 10*time.Second, time.Millisecond)
}

// Redis would hold the command back until the next call, so a watchdog could not work.
func TestLockSharesConnectionWithCalls(t *testing.T) {
	client := redis.NewClient(&redis.Options{Addr: miniredis.RunT(t).Addr()})
	defer client.Close()
	for _, pause := range []time.Duration{0, 10 * time.Millisecond} {
		p := serveThroughLab(t, newUpstream(client, "order"))
		c := dial(t, p.listener.Addr().String())
		c.send("BLPOP", callsKey, "0")
		c.send("PING")
		time.Sleep(pause)
		require.Empty(t, p.failed, "a client may check its connection")
		c.send("PEXPIRE", "lock", "1000")
		require.Equal(t, failure(sharesConnection), <-p.failed)
	}
}

// No command of a program affects a whole server or another database. Package examine tests the guard for single keys.
func TestOtherDatabasesAreNotTouched(t *testing.T) {
	testlevel.Long(t)
	server := realredis.Start(t)
	ctx := t.Context()
	var databases []*redis.Client
	for number := range 3 {
		client := server.Client(func(o *redis.Options) { o.DB = number })
		defer client.Close()
		require.NoError(t, client.Set(ctx, "stock", "7", 0).Err())
		databases = append(databases, client)
	}
	for _, sequence := range []string{
		"FLUSHALL", "flushdb ASYNC", "MULTI; FLUSHDB; EXEC", "SWAPDB 0 1", "SCRIPT FLUSH", "CONFIG SET maxmemory 1",
		"MOVE order 2", "COPY order order2 DB 2", "MULTI; SELECT 2; SET order 1; EXEC", "RESET",
		`EVAL "return redis.call('FLUSHALL')" 0`, `SCRIPT LOAD "redis.pcall('select', 2)"`,
		"SORT order STORE stock",
	} {
		p := serveThroughLab(t, newUpstream(databases[1], "order"))
		replies := repliesTo(t, p.listener.Addr().String(), "2", sequence)
		require.NotEmpty(t, p.failed, "%s: %q", sequence, replies)
	}
	p := serveThroughLab(t, newUpstream(databases[1], "order"))
	replies := repliesTo(t, p.listener.Addr().String(), "2", "SELECT 2; SET order 1; SELECT 0; SET order 2")
	require.Equal(t, strings.Repeat("+OK\r\n", 4), strings.Join(replies, ""))
	for number, want := range [][]string{{"stock"}, {"stock", "order", "db0:order"}, {"stock"}} {
		require.ElementsMatch(t, want, databases[number].Keys(ctx, "*").Val())
		require.Equal(t, "7", databases[number].Get(ctx, "stock").Val())
	}
}

func subscribeThroughLab(t *testing.T) (*miniredis.Miniredis, *redis.PubSub) {
	server := miniredis.RunT(t)
	direct := redis.NewClient(&redis.Options{Addr: server.Addr()})
	t.Cleanup(func() { _ = direct.Close() })
	through := redis.NewClient(&redis.Options{Addr: connectThroughLab(t, direct)})
	t.Cleanup(func() { _ = through.Close() })
	messages := through.Subscribe(t.Context(), "released")
	_, err := messages.ReceiveTimeout(t.Context(), 10*time.Second)
	require.NoError(t, err)
	return server, messages
}

// If the server closes a subscription, the client of the program must notice it, to subscribe again.
func TestSubscriptionBreaks(t *testing.T) {
	server, messages := subscribeThroughLab(t)
	server.Close()
	_, err := messages.ReceiveTimeout(t.Context(), 10*time.Second)
	require.ErrorContains(t, err, "EOF")
}

func TestSubscriptionIsRefused(t *testing.T) {
	server, messages := subscribeThroughLab(t)
	server.SetError("NOPERM this user has no permissions")
	require.NoError(t, messages.Subscribe(t.Context(), "other"))
	_, err := messages.ReceiveTimeout(t.Context(), 10*time.Second)
	require.ErrorContains(t, err, "NOPERM")
}
