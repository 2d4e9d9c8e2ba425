package embedded

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/alicebob/miniredis/v2/server"
	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/simulator/bubble"
)

// commandLog records what the oracle and the explorer must know about the commands of a server and of its
// scripts, because the data does not show it.
type commandLog struct {
	mu           sync.Mutex
	source       *miniredis.Miniredis // whose commands are recorded
	unsupported  string               // the first command that the server lacks or only imitates
	leaseSets    map[string]int       // how often the lease of each key was set
	sideChannels int                  // how many sideChannelCommands there were

	queued map[*server.Peer][][]string // the commands of each open transaction
}

// recordCommands installs the hook that every command passes. It is called for every new connection,
// because a failover or a restart replaces the miniredis.
func (s *Server) recordCommands() {
	log, m := &s.log, s.Miniredis
	log.mu.Lock()
	defer log.mu.Unlock()
	if log.source == m {
		return
	}
	log.source, s.scripts = m, new(scripts)
	m.Server().SetPreHook(func(peer *server.Peer, command string, args ...string) bool {
		if peer.ClientName != internalPeer { // the command has been recorded already
			log.recordWhenExecuted(m, peer, command, args)
			s.notify(command, args)
		}
		handled := s.handleScript(peer, command, args) || s.correctErrors(peer, command, args) || s.correct(peer, command, args) ||
			handleTime(peer, command, args) || s.handleBlocking(peer, command, args)
		if !handled {
			capTTL(command, args)
		}
		return handled
	})
}

// Observe has the server call f for every later command of a client or of a script, with its name in upper case.
func (s *Server) Observe(f func(command string, args []string)) { s.observer.Store(&f) }

func (s *Server) notify(command string, args []string) {
	if f := s.observer.Load(); f != nil {
		(*f)(command, args)
	}
}

// handleTime answers TIME. A real server never returns the same time twice, but this clock stands still.
func handleTime(peer *server.Peer, command string, args []string) (handled bool) {
	if command != "TIME" || len(args) > 0 || inTransactionOrOtherDatabase(peer) {
		return false
	}
	now := bubble.Timestamp(time.Now())
	peer.WriteLen(2)
	peer.WriteBulk(strconv.FormatInt(now/1e6, 10))
	peer.WriteBulk(strconv.FormatInt(now%1e6, 10))
	return true
}

// recordWhenExecuted records the commands of a transaction at its EXEC, which a program sends in a later step.
func (l *commandLog) recordWhenExecuted(m *miniredis.Miniredis, peer *server.Peer, command string, args []string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch {
	case !inTransaction(peer):
		l.record(m, command, args)
	case command == "EXEC":
		for _, queued := range l.queued[peer] {
			l.record(m, queued[0], queued[1:])
		}
		delete(l.queued, peer)
	case command == "DISCARD":
		delete(l.queued, peer)
	default:
		if l.queued == nil {
			l.queued = map[*server.Peer][][]string{}
		}
		l.queued[peer] = append(l.queued[peer], append([]string{command}, args...))
		l.recordUnsupported(unsupported(m, command, args)) // a client may not send EXEC after the error
	}
}

func (l *commandLog) record(m *miniredis.Miniredis, command string, args []string) {
	l.recordUnsupported(unsupported(m, command, args))
	if slices.Contains(sideChannelCommands, command) {
		l.sideChannels++
	}
	if setsLease(command, args) {
		if l.leaseSets == nil {
			l.leaseSets = map[string]int{}
		}
		l.leaseSets[args[0]]++
	}
}

func (l *commandLog) leaseSetsOf(key string) int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.leaseSets[key]
}

func (l *commandLog) copyLeaseSets() map[string]int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return maps.Clone(l.leaseSets)
}

func (l *commandLog) restoreLeaseSets(sets map[string]int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.leaseSets = sets
}

// sideChannelCommands let clients interact, or observe each other, without any key.
var sideChannelCommands = []string{"PUBLISH", "SPUBLISH", "PUBSUB", "CLIENT", "INFO"}

// Told returns how many sideChannelCommands the server has received.
func (s *Server) Told() int {
	s.log.mu.Lock()
	defer s.log.mu.Unlock()
	return s.log.sideChannels
}

// Lacks returns the first feature that a client has used and that this server cannot execute like a real
// one, such as "HPEXPIRE" or "cmsgpack"; "": there was none.
func (s *Server) Lacks() string {
	s.log.mu.Lock()
	defer s.log.mu.Unlock()
	return s.log.unsupported
}

// unsupported returns the command, or the part of it, that the server cannot execute like a real one; "": it can.
func unsupported(m *miniredis.Miniredis, command string, args []string) string {
	switch {
	case (command == "EVAL" || command == "EVAL_RO") && len(args) > 0:
		return analyze(args[0]).lacks
	case command == "SCRIPT" && len(args) == 2 && strings.EqualFold(args[0], "LOAD"):
		return analyze(args[1]).lacks
	}
	if feature := lackInCommand(command, args); feature != "" || m.Server().IsRegisteredCommand(command) {
		return feature
	}
	return command
}

// recordErrors notices the errors with which the server refuses a part of a command that it knows.
func (l *commandLog) recordErrors(cmds []redis.Cmder, err error) {
	onlyNil := len(cmds) == 1 && errors.Is(err, redis.Nil)
	if err == nil || onlyNil {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, cmd := range cmds {
		if failed := cmp.Or(cmd.Err(), err); len(cmd.Args()) > 1 && (len(cmds) == 1 || cmd.Err() != nil) {
			l.recordUnsupported(lackInError(cmd.Name(), fmt.Sprint(cmd.Args()[1]), failed.Error()))
		}
	}
}

// recordUnsupported keeps the first feature that is not "". The caller holds the mutex.
func (l *commandLog) recordUnsupported(feature string) {
	if l.unsupported == "" && feature != "" {
		l.unsupported = feature
		reportLack(feature)
	}
}

// setsLease reports whether the command sets the lease of an existing key. If the new lease equals the old
// one, the data does not show it.
func setsLease(command string, args []string) bool {
	if len(args) < 2 {
		return false
	}
	options := strings.ToUpper(strings.Join(args[2:], " "))
	switch command {
	case "EXPIRE", "PEXPIRE", "EXPIREAT", "PEXPIREAT":
		return options == "" || options == "XX"
	case "SET":
		return !slices.Contains(strings.Fields(options), "NX")
	case "SETEX", "PSETEX", "GETEX", "GETSET", "RESTORE":
		return true
	}
	return false
}
