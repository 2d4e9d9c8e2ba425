package external

import (
	"net"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/support/resp"
	"redislocklab/simulations/locks"
)

// losingProcess returns a process in a call, which loses every DEL, and a function that connects a client to it.
func losingProcess(t *testing.T) (p *process, connect func() *redis.Client) {
	return processInCall(t, func(r *request) reply {
		if r.commands[0][0] == "del" {
			return reply{err: "ERR i/o timeout"}
		}
		return reply{values: []any{resp.Error("READONLY")}}
	})
}

// processInCall is losingProcess with any answers to the requests.
func processInCall(t *testing.T, answer func(*request) reply) (p *process, connect func() *redis.Client) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	p = newProcess()
	p.listener = listener
	t.Cleanup(p.kill)
	beginCall(p)
	go p.accept()
	go func() {
		for r := range p.requests {
			p.execute(r, func() reply { return answer(r) })
		}
	}()
	return p, func() *redis.Client {
		client := redis.NewClient(&redis.Options{Addr: listener.Addr().String(), MaxRetries: -1})
		t.Cleanup(func() { _ = client.Close() })
		return client
	}
}

func beginCall(p *process) {
	p.begin("try 1000")
	<-p.calls
}

func TestPingFailsOnlyAfterALostRequestOfTheSameCall(t *testing.T) {
	ctx := t.Context()
	for name, test := range map[string]struct {
		then  func(*process, *redis.Client)
		fails bool
	}{
		"nothing":         {func(*process, *redis.Client) {}, true},
		"two more PINGs":  {func(_ *process, c *redis.Client) { c.Ping(ctx); c.Ping(ctx) }, true},
		"an error reply":  {func(_ *process, c *redis.Client) { c.Incr(ctx, "key") }, false},
		"the call's end":  {func(p *process, _ *redis.Client) { p.end("false") }, false},
		"the next call":   {func(p *process, _ *redis.Client) { p.end("false"); beginCall(p) }, false},
		"a wait for PONG": {func(_ *process, c *redis.Client) { ping(t, c, 5) }, false},
	} {
		t.Run(name, func(t *testing.T) {
			p, connect := losingProcess(t)
			client := connect()
			require.NoError(t, client.Ping(ctx).Err())
			require.Error(t, client.Del(ctx, "key").Err())
			test.then(p, client)
			require.Equal(t, test.fails, client.Ping(ctx).Err() != nil)
		})
	}
}

func TestPingFailsOnlyIfTheRequestNeverReachedRedis(t *testing.T) {
	ctx := t.Context()
	twoCommands := func(p redis.Pipeliner) error { p.Incr(ctx, "key"); p.Incr(ctx, "key"); return nil }
	for name, send := range map[string]func(*redis.Client) error{
		"a command":     func(c *redis.Client) error { return c.Incr(ctx, "key").Err() },
		"a script":      func(c *redis.Client) error { return c.Eval(ctx, "redis.call('INCR', KEYS[1])", []string{"key"}).Err() },
		"a pipeline":    func(c *redis.Client) error { _, err := c.Pipelined(ctx, twoCommands); return err },
		"a transaction": func(c *redis.Client) error { _, err := c.TxPipelined(ctx, twoCommands); return err },
	} {
		for lost, fault := range map[string]func(*contract.Wire){"request": (*contract.Wire).Cut, "reply": (*contract.Wire).LoseReply} {
			t.Run(name+" loses its "+lost, func(t *testing.T) {
				locks.WithRedis(func(connectToRedis func() redis.UniversalClient) {
					simulated := connectToRedis()
					fault(contract.NewWire(t, simulated))
					server := newUpstream(simulated, "")
					_, connect := processInCall(t, func(r *request) reply { return execute(ctx, server, r) })
					client := connect()
					require.ErrorContains(t, send(client), contract.ErrCut.Error())
					require.Equal(t, lost == "reply", connectToRedis().Exists(ctx, "key").Val() == 1)
					require.Equal(t, lost == "reply", client.Ping(ctx).Err() == nil)
				})
			})
		}
	}
}

func ping(t *testing.T, client *redis.Client, times int) {
	for range times {
		client.Ping(t.Context())
	}
}

func TestAPoolCanReplaceAConnectionThatFailsItsHealthCheck(t *testing.T) {
	_, connect := losingProcess(t)
	require.Error(t, connect().Del(t.Context(), "key").Err())
	require.NoError(t, connect().Do(t.Context(), "client", "setname", "shop").Err(), "the handshake works")
	require.Error(t, connect().Ping(t.Context()).Err(), "a lock may ask on a new connection")
	require.NoError(t, connect().Ping(t.Context()).Err())
}
