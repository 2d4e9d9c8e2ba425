package external

import (
	"context"
	"fmt"
	"io"
	"net"
	"os/exec"
	"strings"
	"testing"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/childreport"
	"redislocklab/simulations/internal/simulator/realredis"
)

// connectThroughLab returns an address that passes everything on to the server.
func connectThroughLab(t *testing.T, server redis.UniversalClient) (address string) {
	upstream := newUpstream(server, "order")
	upstream.isReal = false // the server is that of the test, which may empty it
	return serveThroughLab(t, upstream).listener.Addr().String()
}

// serveThroughLab returns a process that is always in a call.
func serveThroughLab(t *testing.T, upstream *upstream) *process {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	p := newProcess()
	p.listener, p.server = listener, upstream
	t.Cleanup(p.kill)
	p.inCall.Store(true)
	go p.accept()
	go func() {
		for r := range p.requests {
			go func() { r.answer <- execute(context.Background(), upstream, r) }()
		}
	}()
	return p
}

// requireSameReplies runs a program that prints the replies of two servers, with an empty line between them.
func requireSameReplies(t *testing.T, program ...string) {
	server := realredis.Start(t)
	direct := server.Client()
	defer direct.Close()
	output, err := exec.Command(program[0], append(program[1:], server.Addr(), connectThroughLab(t, direct))...).Output()
	require.NoError(t, err, "%s", output)
	want, got, _ := strings.Cut(string(output), "\n\n")
	require.Equal(t, want, strings.TrimSpace(got))
}

func TestRepliesToPython(t *testing.T) {
	requireTool(t, "Python with redis-py (pip install redis)", "python3", "-c", "import redis")
	requireSameReplies(t, "python3", "testdata/replies.py")
}

func TestRepliesToJedis(t *testing.T) {
	requireSameReplies(t, "java", "-XX:TieredStopAtLevel=1", "-cp", buildAdapters(t), "testdata/Replies.java")
}

// A client that is connected through the lab gets the same replies as from Redis.
func TestRepliesAreThoseOfRedis(t *testing.T) {
	server := miniredis.RunT(t)
	direct := redis.NewClient(&redis.Options{Addr: server.Addr()})
	address := connectThroughLab(t, direct)
	for _, protocol := range []int{2, 3} {
		through := redis.NewClient(&redis.Options{Addr: address, Protocol: protocol})
		for name, use := range map[string]func(redis.UniversalClient) string{
			"values": func(c redis.UniversalClient) string {
				return fmt.Sprint(c.Set(t.Context(), "key", "a", 0), c.SetNX(t.Context(), "key", "b", 0), c.Get(t.Context(), "none"),
					c.HSet(t.Context(), "hash", "field", "1"), c.HGetAll(t.Context(), "hash"), c.Incr(t.Context(), "hash"))
			},
			"no arguments": func(c redis.UniversalClient) string {
				return fmt.Sprint(c.Do(t.Context(), "BLPOP"), c.Do(t.Context(), "RPUSH"))
			},
			"script": func(c redis.UniversalClient) string {
				return fmt.Sprint(redis.NewScript("return {KEYS[1], 2, false}").Run(t.Context(), c, []string{"key"}).Result())
			},
			"pipeline": func(c redis.UniversalClient) string {
				return fmt.Sprint(c.Pipelined(t.Context(), func(p redis.Pipeliner) error {
					p.Ping(t.Context())
					p.Get(t.Context(), "none")
					p.Set(t.Context(), "key", "a", 0)
					return nil
				}))
			},
			"transaction": func(c redis.UniversalClient) (replies string) {
				for _, changed := range []bool{false, true} {
					err := c.Watch(t.Context(), func(tx *redis.Tx) error {
						if changed {
							require.NoError(t, direct.Append(t.Context(), "key", "changed").Err())
						}
						_, err := tx.TxPipelined(t.Context(), func(p redis.Pipeliner) error {
							p.Set(t.Context(), "key", "a", 0)
							return nil
						})
						return err
					}, "key")
					replies += fmt.Sprintln(err)
				}
				return replies
			},
		} {
			server.FlushAll()
			want := use(direct)
			server.FlushAll()
			require.Equal(t, want, use(through), "%s with RESP%d", name, protocol)
		}
	}
}

func TestCommandsBetweenCalls(t *testing.T) {
	renew := &request{commands: [][]string{{"pexpire", "key", "1"}}, answer: make(chan reply, 1)}
	p := newProcess()
	p.requests = make(chan *request, 1)
	require.Equal(t, runIsOver, p.forward(renew))
	require.Empty(t, p.failed, "the program does not know that the run is over")

	p.inRun.Store(true)
	p.forward(renew)
	refusal := <-p.failed
	require.Equal(t, childreport.NeedsRealTime, refusal.Kind)
	require.Contains(t, refusal.Reason, "PEXPIRE")

	p.inRealTime.Store(true)
	want := reply{values: []any{int64(1)}}
	renew.answer <- want
	require.Equal(t, want, p.forward(renew))
	require.Empty(t, p.failed)

	p.inRealTime.Store(false)
	p.disconnected.Store(true)
	<-p.requests
	renew.answer <- want
	require.Equal(t, want, p.forward(renew), "the client sends a command again during the next call")
	require.Empty(t, p.failed)
}

// The client of the program decides whether to send a command again after its connection broke.
func TestConnectionBreaks(t *testing.T) {
	for retries, want := range map[int]error{-1: io.EOF, 1: nil} {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		require.NoError(t, err)
		p := newProcess()
		p.listener = listener
		defer p.kill()
		p.inCall.Store(true)
		go p.accept()
		go func() {
			(<-p.requests).answer <- reply{disconnect: true}
			(<-p.requests).answer <- reply{values: []any{int64(1)}}
		}()
		client := redis.NewClient(&redis.Options{Addr: listener.Addr().String(), MaxRetries: retries})
		require.ErrorIs(t, client.Incr(t.Context(), "key").Err(), want)
	}
}
