// Package embedded provides a Redis server inside this process, on the fake clock of a synctest bubble.
// It does not depend on what runs against it. Start with run.go, which runs a world or a test against new
// servers; this file has the server and its faults. A command arrives through conn.go, is recorded by
// command_log.go and, if it is a script, can be answered by script_cache.go. keys.go reads the data, and
// ttl.go corrects TTLs that are very long or already over. lacks.go recognizes what only a real Redis can do.
package embedded

import (
	"context"
	"errors"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"
	"github.com/redis/go-redis/v9/logging"
	"github.com/redis/go-redis/v9/maintnotifications"

	"redislocklab/simulations/internal/simulator/bubble"
	"redislocklab/simulations/internal/simulator/world"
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

// These are the faults of a server. Each one that stops a server closes its connections.

// Detach copies the current data to the replica. Later writes do not reach it.
func (s *Server) Detach() {
	s.replica = newMiniredis()
	s.copyTo(s.replica)
}

// Failover stops the primary. The replica takes over with the data that it has received.
func (s *Server) Failover() {
	if s.replica == nil {
		s.Detach()
	}
	s.Miniredis.Close()
	s.Miniredis, s.replica = s.replica, nil
}

// Crash stops the server. It refuses connections until Restart.
func (s *Server) Crash() {
	s.down = true
	s.Miniredis.Close()
}

// Restart starts the server again, without its data.
func (s *Server) Restart() {
	if !s.down {
		s.Crash()
	}
	s.Miniredis, s.down = newMiniredis(), false
}

// JumpClock moves the clock of the server forward by d.
func (s *Server) JumpClock(d time.Duration) { s.FastForward(d) }

// LoseKey deletes one key.
func (s *Server) LoseKey(key string) { s.Del(key) }

// Clone returns a new server with the same data. It has no clients.
func (s *Server) Clone() world.Redis {
	other := New()
	other.singleCommand.Store(true)
	s.copyTo(other.Miniredis)
	return other
}

// copyTo copies all keys. Consumer groups of streams are not copied.
func (s *Server) copyTo(other *miniredis.Miniredis) {
	for _, key := range s.Keys() {
		switch s.Type(key) {
		case "string":
			value, _ := s.Get(key)
			_ = other.Set(key, value)
		case "list":
			items, _ := s.List(key)
			_, _ = other.Push(key, items...)
		case "hash":
			fields, _ := s.HKeys(key)
			for _, field := range fields {
				other.HSet(key, field, s.HGet(key, field))
			}
		case "set":
			members, _ := s.SMembers(key)
			_, _ = other.SAdd(key, members...)
		case "zset":
			scores, _ := s.SortedSet(key)
			for member, score := range scores {
				_, _ = other.ZAdd(key, score, member)
			}
		case "stream":
			entries, _ := s.Stream(key)
			for _, entry := range entries {
				_, _ = other.XAdd(key, entry.ID, entry.Values)
			}
		}
		if ttl := s.TTL(key); ttl > 0 {
			other.SetTTL(key, ttl)
		}
	}
}
