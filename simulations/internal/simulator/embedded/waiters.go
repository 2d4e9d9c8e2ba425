package embedded

import (
	"bufio"
	"bytes"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/alicebob/miniredis/v2/server"
)

// Redis serves the client that has been blocked longest. miniredis wakes all of them, and any one gets the data.

// waiter is a client that is blocked in a command such as BLPOP.
type waiter struct {
	peer    *server.Peer
	command []string
	served  chan string // receives the reply
}

// waiters are the blocked clients of a server, the oldest first.
type waiters struct {
	mu    sync.Mutex
	queue []*waiter
}

// NewOrdered is like New, but the server serves blocked clients in order. Every command that can wake one must pass Carry.
func NewOrdered() *Server {
	s := New()
	s.waiters = new(waiters)
	return s
}

// handleBlocking answers a blocking command when it gets data, or at its timeout.
func (s *Server) handleBlocking(peer *server.Peer, command string, args []string) (handled bool) {
	if s.waiters == nil {
		return false
	}
	timeout, blocks := blockingTimeout(command, args)
	if !blocks || peer.ClientName == internalPeer || calledByScript(peer) || inTransactionOrOtherDatabase(peer) {
		return false
	}
	w := &waiter{peer: peer, command: slices.Concat([]string{command}, args), served: make(chan string, 1)}
	reply := s.tryOnce(w)
	if isNull(reply) {
		select {
		case reply = <-s.enqueue(w):
		case <-after(timeout):
		case <-s.Ctx.Done():
		}
		s.dequeue(w)
	}
	peer.WriteRaw(reply)
	return true
}

// blockingTimeout returns how long a command waits for data; 0: for ever.
func blockingTimeout(command string, args []string) (timeout time.Duration, blocks bool) {
	at, unit := len(args)-1, time.Second
	switch command {
	case "BLPOP", "BRPOP", "BLMOVE", "BRPOPLPUSH", "BZPOPMIN", "BZPOPMAX":
	case "XREADGROUP":
		at, unit = 1+slices.IndexFunc(args, func(arg string) bool { return strings.EqualFold(arg, "BLOCK") }), time.Millisecond
	default:
		return 0, false
	}
	if at < 1 || at >= len(args) {
		return 0, false
	}
	units, err := strconv.ParseFloat(args[at], 64)
	return time.Duration(units * float64(unit)), err == nil && units >= 0
}

func after(timeout time.Duration) <-chan time.Time {
	if timeout == 0 {
		return nil
	}
	return time.After(timeout)
}

func (s *Server) enqueue(w *waiter) <-chan string {
	s.waiters.mu.Lock()
	defer s.waiters.mu.Unlock()
	s.waiters.queue = append(s.waiters.queue, w)
	return w.served
}

func (s *Server) dequeue(w *waiter) {
	s.waiters.mu.Lock()
	defer s.waiters.mu.Unlock()
	s.waiters.queue = slices.DeleteFunc(s.waiters.queue, func(other *waiter) bool { return other == w })
}

// forgetWaiters keeps a command that returns late from serving blocked clients on a server that is closing.
func (s *Server) forgetWaiters() {
	if s.waiters == nil {
		return
	}
	s.waiters.mu.Lock()
	defer s.waiters.mu.Unlock()
	s.waiters.queue = nil
}

// serveWaiters gives the data that has arrived to the blocked clients.
func (s *Server) serveWaiters() {
	if s.waiters == nil {
		return
	}
	s.waiters.mu.Lock()
	defer s.waiters.mu.Unlock()
	for s.serveOldest() { // BLMOVE can bring data for an older one
	}
}

// serveOldest answers the first waiter for which there is data. The caller holds the mutex.
func (s *Server) serveOldest() (served bool) {
	for i, w := range s.waiters.queue {
		if w.peer.Closed() {
			continue
		}
		if reply := s.tryOnce(w); !isNull(reply) {
			s.waiters.queue = slices.Delete(s.waiters.queue, i, i+1)
			w.served <- reply
			return true
		}
	}
	return false
}

// tryOnce executes the command in a transaction, in which it does not block.
func (s *Server) tryOnce(w *waiter) (reply string) {
	var sent bytes.Buffer
	peer := server.NewPeer(bufio.NewWriterSize(&sent, 64))
	peer.ClientName, peer.Resp3 = internalPeer, w.peer.Resp3
	for _, command := range [][]string{{"MULTI"}, w.command, {"EXEC"}} {
		sent.Reset()
		s.Server().Dispatch(peer, command)
		peer.Flush()
		if command[0] == w.command[0] && sent.String() != "+QUEUED\r\n" { // an error, for example
			break
		}
	}
	return strings.TrimPrefix(sent.String(), "*1\r\n")
}

func isNull(reply string) bool { return reply == "*-1\r\n" || reply == "$-1\r\n" || reply == "_\r\n" }
