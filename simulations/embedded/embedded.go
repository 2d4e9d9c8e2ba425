// Package embedded provides a Redis server inside this process, on the fake clock of a synctest bubble.
// It does not depend on what runs against it. Start with run.go, which runs a world or a test against new
// servers; this file has the server. A command arrives through conn.go, is recorded by command_log.go and,
// if it is a script, can be answered by script_cache.go. keys.go reads the data, and faults.go has the
// faults of a server.
//
// This package is the lab's own machinery; simulations/README.md names the packages to import.
package embedded

import (
	"context"
	"errors"
	"net"
	"sync"
	"sync/atomic"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"
	"github.com/redis/go-redis/v9/logging"
	"github.com/redis/go-redis/v9/maintnotifications"

	"redislocklab/simulations/bubble"
)

// Runs break connections on purpose, and the timeline reports it: go-redis must not log it as well.
func init() { logging.Disable() }

// Server is a Redis server in this process. It uses the clock of the bubble in which it was created.
type Server struct {
	*miniredis.Miniredis
	replica       *miniredis.Miniredis // has the data at the time of Detach; nil: it has received everything
	down          bool
	log           commandLog
	scripts       *scripts
	inboxes       sync.Map // redis.UniversalClient -> *inbox
	subscriptions sync.Map // redis.UniversalClient -> *subscriptionLog
	published     publications
	observer      atomic.Pointer[func(command string, args []string)]
	waiters       *waiters    // nil: miniredis blocks the commands
	singleCommand atomic.Bool // the client has sent one command, and no pipeline
	strict        bool        // no time passes while a client reads without a pause
}

// New starts a server. Call New and Close in the same bubble.
func New() *Server { return &Server{Miniredis: newMiniredis()} }

func newMiniredis() *miniredis.Miniredis {
	m := miniredis.NewMiniRedis()
	m.ClockTTL(true)
	return m
}

// Connect returns a new client. It makes no name look-ups, handshakes or retries: they would differ
// between two runs, and a retry inside the client would hide a lost reply from the lock.
func (s *Server) Connect() redis.UniversalClient {
	owner, inbox, subscriptions := new(bubble.Client), new(inbox), new(subscriptionLog)
	client := redis.NewClient(&redis.Options{
		Addr: "127.0.0.1:0", // never dialled; an IP needs no look-up, and no server has port 0
		Dialer: func(context.Context, string, string) (net.Conn, error) {
			return newConn(owner, s.dial, inbox, subscriptions, s.strict)
		},
		Protocol:                 2,
		DisableIdentity:          true,
		MaxRetries:               -1,
		DialerRetries:            1,
		PipelinePoolSize:         -1, // newer clients would have a second pool, with large buffers
		ReadBufferSize:           512,
		WriteBufferSize:          512,
		MaintNotificationsConfig: &maintnotifications.Config{Mode: maintnotifications.ModeDisabled},
	})
	s.inboxes.Store(client, inbox)
	s.subscriptions.Store(client, subscriptions)
	return client
}

// Heard returns the messages that a client of Connect has received from its subscriptions, in order.
func (s *Server) Heard(client redis.UniversalClient) []string {
	received, _ := s.inboxes.Load(client)
	return received.(*inbox).all()
}

func (s *Server) dial() (net.Conn, error) {
	if s.down {
		return nil, errRefused
	}
	conn, err := s.Dial()
	s.recordCommands()
	return conn, err
}

var errRefused = &net.OpError{Op: "dial", Net: "tcp", Err: errors.New("connection refused")}

// Carry calls send, which sends the commands. The lease counts exclude an aborted transaction.
func (s *Server) Carry(cmds []redis.Cmder, send func() error) (err error) {
	defer s.serveWaiters()
	defer func() { s.log.recordErrors(cmds, err) }()
	s.singleCommand.Store(len(cmds) == 1)
	if len(cmds) == 1 {
		return send()
	}
	before := s.log.copyLeaseSets()
	err = send()
	if errors.Is(err, redis.TxFailedErr) {
		s.log.restoreLeaseSets(before)
	}
	return err
}

// Close stops the server, if it runs.
func (s *Server) Close() {
	s.forgetWaiters()
	if !s.down {
		s.Miniredis.Close()
	}
}
