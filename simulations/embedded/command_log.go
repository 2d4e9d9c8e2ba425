package embedded

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/alicebob/miniredis/v2/server"

	"redislocklab/simulations/bubble"
)

// commandLog records what the judge and the explorer must know about the commands of a server and of its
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
		}
		return s.handleScript(peer, command, args) || s.correct(peer, command, args) || handleTime(peer, command, args)
	})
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
		l.unsupported = cmp.Or(l.unsupported, unsupported(m, command, args)) // a client may not send EXEC after the error
	}
}

func (l *commandLog) record(m *miniredis.Miniredis, command string, args []string) {
	if l.unsupported == "" {
		l.unsupported = unsupported(m, command, args)
	}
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

// Lacks returns the first command that a client has sent and that this server cannot execute like a real
// one, such as "HPEXPIRE"; "": there was none.
func (s *Server) Lacks() string {
	s.log.mu.Lock()
	defer s.log.mu.Unlock()
	return s.log.unsupported
}

// unsupported returns the command, with the option that is the reason, if the server cannot execute it
// like a real one; "": it can.
func unsupported(m *miniredis.Miniredis, command string, args []string) string {
	indexOf := func(options ...string) int {
		return slices.IndexFunc(args, func(arg string) bool { return slices.Contains(options, strings.ToUpper(arg)) })
	}
	switch command {
	case "WAIT", "WAITAOF": // miniredis has no replicas, and answers at once
		return command
	case "SET":
		if i := indexOf("IFEQ", "IFNE", "IFDEQ", "IFDNE"); i > 1 {
			return "SET " + strings.ToUpper(args[i])
		}
	case "CLIENT":
		if i := indexOf("TRACKING", "PAUSE", "UNBLOCK", "KILL"); i == 0 {
			return "CLIENT " + strings.ToUpper(args[0])
		}
	case "SUBSCRIBE", "PSUBSCRIBE":
		if slices.ContainsFunc(args, func(channel string) bool { return strings.HasPrefix(channel, "__key") }) {
			return "keyspace events"
		}
	}
	if !m.Server().IsRegisteredCommand(command) {
		return command
	}
	return ""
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
