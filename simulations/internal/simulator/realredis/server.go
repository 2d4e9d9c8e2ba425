//go:build unix

package realredis

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/simulator/redisserver"
)

// Server is one redis-server process.
type Server struct {
	Port int
	Dir  string
	Pid  int // 0: it does not run

	t       *testing.T
	process *redisserver.Server
}

const (
	limit = 30 * time.Second // more than anything takes, even on a busy machine
	tick  = 10 * time.Millisecond
)

// Start starts a redis-server that listens on 127.0.0.1 and saves nothing, with additional arguments. The
// server ends with t. Without the program redis-server t is skipped, or fails if REQUIRE_REDIS=1.
func Start(t *testing.T, args ...string) *Server {
	t.Helper()
	return StartWith(t, redis.Options{}, args...)
}

// StartWith is like Start, for a server whose clients need options, such as a password or TLS.
func StartWith(t *testing.T, options redis.Options, args ...string) *Server {
	t.Helper()
	portOption := "--port"
	if options.TLSConfig != nil {
		args, portOption = append(args, "--port", "0"), "--tls-port"
	}
	return start(t, options, redisserver.Standalone(portOption, args...))
}

// start starts a server on a free port and in a new folder.
func start(t *testing.T, options redis.Options, args redisserver.Args) *Server {
	t.Helper()
	requireProgram(t)
	process, err := redisserver.Start(options, args)
	must(t, err)
	t.Cleanup(process.Close)
	return &Server{Port: process.Port, Dir: process.Dir, Pid: process.Pid, t: t, process: process}
}

// requireProgram skips or fails t if redis-server is not installed.
func requireProgram(t testing.TB) {
	if _, err := exec.LookPath("redis-server"); err == nil {
		return
	}
	const missing = "redis-server is not installed: apt-get install redis-server, or brew install redis"
	if os.Getenv("REQUIRE_REDIS") == "1" {
		t.Fatal(missing)
	} else {
		t.Skip(missing)
	}
}

// Addr returns the address that the server listens on.
func (s *Server) Addr() string { return fmt.Sprintf("127.0.0.1:%d", s.Port) }

// Client returns a new client without retries. The caller closes it.
func (s *Server) Client(change ...func(*redis.Options)) *redis.Client {
	return s.process.Client(change...)
}

// do sends a command that must succeed, and returns the reply.
func (s *Server) do(args ...any) any {
	s.t.Helper()
	client := s.Client()
	defer client.Close()
	reply, err := client.Do(context.Background(), args...).Result()
	must(s.t, err, args...)
	return reply
}

// await repeats a command until the reply contains all the words.
func (s *Server) await(command []any, words ...string) {
	s.t.Helper()
	client := s.Client()
	defer client.Close()
	mustSoon(s.t, func() bool {
		reply, err := client.Do(context.Background(), command...).Text()
		return err == nil && !slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(reply, word) })
	}, fmt.Sprintf("%s does not reply with %v", s.Addr(), words))
}

func info(section string) []any { return []any{"INFO", section} }

// Kill ends the process with SIGKILL, even if it is paused, and waits until it has ended.
func (s *Server) Kill() {
	must(s.t, s.process.Kill())
	s.Pid = 0
}

// Restart starts the server again after Kill, on the same port and in the same folder.
func (s *Server) Restart() {
	s.t.Helper()
	if s.Pid != 0 {
		s.t.Fatal("the server still runs")
	}
	must(s.t, s.process.Run())
	s.Pid = s.process.Pid
}

// Pause stops the process with SIGSTOP. Continue resumes it.
func (s *Server) Pause()    { s.signal(syscall.SIGSTOP) }
func (s *Server) Continue() { s.signal(syscall.SIGCONT) }

func (s *Server) signal(sig syscall.Signal) {
	if s.Pid == 0 { // our own process group
		s.t.Fatal("the server does not run")
	}
	must(s.t, syscall.Kill(s.Pid, sig))
}

// StartIfInstalled starts a redis-server that ends with t. nil: the program is not installed.
func StartIfInstalled(t *testing.T) *Redis {
	if _, err := exec.LookPath("redis-server"); err != nil {
		return nil
	}
	server := Start(t)
	return &Redis{Connect: func() redis.UniversalClient { return server.Client() }}
}

// The lab's program contains this package. It does without testify, which would import net/http.

// must ends the test if err is not nil. context says more about the error.
func must(t *testing.T, err error, context ...any) {
	t.Helper()
	if err != nil {
		t.Fatal(append([]any{err}, context...)...)
	}
}

// mustSoon ends the test with the sentence unless the condition becomes true within the limit.
func mustSoon(t *testing.T, condition func() bool, sentence string) {
	t.Helper()
	for end := time.Now().Add(limit); !condition(); time.Sleep(tick) {
		if time.Now().After(end) {
			t.Fatal(sentence)
		}
	}
}
