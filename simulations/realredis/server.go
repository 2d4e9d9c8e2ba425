//go:build unix

package realredis

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
)

// Server is one redis-server process.
type Server struct {
	Port int
	Dir  string
	Pid  int // 0: it does not run

	t          *testing.T
	options    redis.Options // for Client
	supervisor *supervisor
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
	return start(t, options, func(port int, dir string) []string {
		return append(args, portOption, fmt.Sprint(port), "--bind", "127.0.0.1", "--dir", dir, "--save", "", "--repl-diskless-sync-delay", "0")
	})
}

// start starts a server on a free port and in a new folder. args returns its arguments.
func start(t *testing.T, options redis.Options, args func(port int, dir string) []string) *Server {
	t.Helper()
	path := program(t)
	for range 20 { // another process may take the port before the server does
		port := freePort()
		dir, err := os.MkdirTemp("", "redislocklab-")
		must(t, err)
		s := &Server{Port: port, Dir: dir, t: t, options: options,
			supervisor: supervise(t, dir, append([]string{path}, args(port, dir)...))}
		if s.run() == nil {
			return s
		}
		if !strings.Contains(s.log(), "Address already in use") {
			t.Fatalf("redis-server does not start: %s", s.log())
		}
	}
	t.Fatal("there is no free port for a redis-server")
	return nil
}

// program returns the path of redis-server.
func program(t testing.TB) string {
	path, err := exec.LookPath("redis-server")
	if err == nil {
		return path
	}
	const missing = "redis-server is not installed: apt-get install redis-server, or brew install redis"
	if os.Getenv("REQUIRE_REDIS") == "1" {
		t.Fatal(missing)
	} else {
		t.Skip(missing)
	}
	return ""
}

// freePort returns a port below those that the system uses for outgoing connections. The port of the
// Cluster bus, which is 10000 higher, is free as well.
func freePort() int {
	for {
		port := 10000 + rand.IntN(12000)
		if _, used := usedPorts.LoadOrStore(port, true); !used && isFree(port) && isFree(port+10000) {
			return port
		}
	}
}

var usedPorts sync.Map // by servers of this process

func isFree(port int) bool {
	listener, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", port))
	if err != nil {
		return false
	}
	return listener.Close() == nil
}

// run starts the process, and returns when the server answers.
func (s *Server) run() (err error) {
	s.Pid, err = strconv.Atoi(s.supervisor.send("start"))
	must(s.t, err)
	client := s.Client()
	defer client.Close()
	for end := time.Now().Add(20 * time.Second); time.Now().Before(end) && s.runs(); time.Sleep(5 * time.Millisecond) {
		info, err := client.Info(context.Background(), "server").Result()
		if err == nil && strings.Contains(info, fmt.Sprintf("process_id:%d\r\n", s.Pid)) {
			return nil
		}
	}
	s.Kill()
	return fmt.Errorf("port %d: no answer", s.Port)
}

// runs reports whether the process still runs.
func (s *Server) runs() bool {
	state, _ := exec.Command("ps", "-o", "stat=", "-p", fmt.Sprint(s.Pid)).Output()
	return len(state) > 0 && state[0] != 'Z'
}

func (s *Server) log() string {
	text, _ := os.ReadFile(filepath.Join(s.Dir, "log"))
	return string(text)
}

// Addr returns the address that the server listens on.
func (s *Server) Addr() string { return fmt.Sprintf("127.0.0.1:%d", s.Port) }

// Client returns a new client without retries. The caller closes it.
func (s *Server) Client(change ...func(*redis.Options)) *redis.Client {
	options := s.options
	options.Addr, options.MaxRetries, options.DialerRetries = s.Addr(), -1, 1
	for _, c := range change {
		c(&options)
	}
	return redis.NewClient(&options)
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
	s.supervisor.send("kill")
	s.Pid = 0
}

// Restart starts the server again after Kill, on the same port and in the same folder.
func (s *Server) Restart() {
	s.t.Helper()
	if s.Pid != 0 {
		s.t.Fatal("the server still runs")
	}
	must(s.t, s.run(), s.log())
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
