// Package redisserver runs throwaway redis-server processes on Unix. It returns errors instead of failing a test, so
// that the judge can go on without a server. Tests use it through package realredis.
package redisserver

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/support/i18n"
)

// ErrMissing means that redis-server is not installed, or that this system is not a Unix.
var ErrMissing = errors.New("there is no redis-server to start")

// Server is one redis-server, with its own port and folder. The caller must close it.
type Server struct {
	Port int
	Dir  string
	Pid  int // 0 if it is not running

	version    string
	options    redis.Options // for Client
	supervisor *supervisor
}

// Args returns the command-line arguments for a server with this port and folder.
type Args func(port int, dir string) []string

// Standalone returns the arguments for a server that listens on 127.0.0.1 and saves nothing. portOption is "--port"
// or "--tls-port".
func Standalone(portOption string, more ...string) Args {
	return func(port int, dir string) []string {
		return append(more, portOption, fmt.Sprint(port), "--bind", "127.0.0.1", "--dir", dir, "--save", "", "--repl-diskless-sync-delay", "0")
	}
}

// StartForRaces starts a standalone server and checks that it is new enough for races in real time, which use PEXPIRETIME.
func StartForRaces() (*Server, error) {
	s, err := Start(redis.Options{}, Standalone("--port"))
	if err != nil {
		return nil, err
	}
	var major int
	if _, err := fmt.Sscanf(s.version, "%d.", &major); err == nil && major < 7 {
		s.Close()
		return nil, i18n.Errorf("redis-server is too old (version %s)", s.version)
	}
	return s, nil
}

// Start starts a server on a free port and in a new folder. The options are for its clients.
func Start(options redis.Options, args Args) (*Server, error) {
	path, err := exec.LookPath("redis-server")
	if err != nil || !supported {
		return nil, ErrMissing
	}
	const attempts = 20 // another process may take the port before the server does
	for range attempts {
		s := &Server{Port: freePort(), options: options}
		if err = s.prepare(path, args); err != nil {
			break
		}
		if err = s.Run(); err == nil {
			return s, nil
		}
		portTaken := strings.Contains(s.log(), "Address already in use")
		s.Close()
		if !portTaken {
			break
		}
	}
	return nil, i18n.Errorf("redis-server does not start (%w)", err)
}

// prepare creates the server's folder and its supervisor.
func (s *Server) prepare(path string, args Args) (err error) {
	if s.Dir, err = os.MkdirTemp("", "redislocklab-"); err != nil {
		return err
	}
	if s.supervisor, err = supervise(s.Dir, append([]string{path}, args(s.Port, s.Dir)...)); err != nil {
		_ = os.RemoveAll(s.Dir)
	}
	return err
}

// Run starts the process and returns when the server answers. If it never does, the error quotes the end of its log.
func (s *Server) Run() (err error) {
	if s.Pid, err = s.supervisor.send("start"); err != nil {
		return err
	}
	client := s.Client()
	defer client.Close()
	for end := time.Now().Add(20 * time.Second); time.Now().Before(end) && s.runs(); time.Sleep(5 * time.Millisecond) {
		info := client.InfoMap(context.Background(), "server")
		if info.Item("Server", "process_id") == strconv.Itoa(s.Pid) {
			s.version = info.Item("Server", "redis_version")
			return nil
		}
	}
	return errors.Join(s.Kill(), s.quoteLog())
}

func (s *Server) runs() bool {
	pid, _ := s.supervisor.send("check")
	return pid != 0
}

func (s *Server) log() string {
	text, _ := os.ReadFile(filepath.Join(s.Dir, "log"))
	return strings.TrimSpace(string(text))
}

// quoteLog returns an error with the log's last two lines, because the very last one often only says that Redis gives up.
func (s *Server) quoteLog() error {
	log := s.log()
	if log == "" {
		return i18n.Errorf("its log is empty")
	}
	lines := strings.Split(log, "\n")
	return i18n.Errorf("its log ends with %q", strings.Join(lines[max(0, len(lines)-2):], " "))
}

// Client returns a new client without retries. The caller closes it.
func (s *Server) Client(change ...func(*redis.Options)) *redis.Client {
	options := s.options
	options.Addr, options.MaxRetries, options.DialerRetries = fmt.Sprintf("127.0.0.1:%d", s.Port), -1, 1
	for _, c := range change {
		c(&options)
	}
	return redis.NewClient(&options)
}

// Kill ends the process with SIGKILL and waits for it. Run starts it again.
func (s *Server) Kill() (err error) {
	s.Pid, err = s.supervisor.send("kill")
	return err
}

// Close kills the process and removes the server's folder.
func (s *Server) Close() { s.supervisor.close() }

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
