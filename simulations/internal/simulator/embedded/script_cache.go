package embedded

import (
	"bufio"
	"bytes"
	"crypto/sha256"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/alicebob/miniredis/v2/server"

	"redislocklab/simulations/internal/simulator/bubble"
)

// A script is interpreted only once for the same keys, arguments and data. After that, its writes and its
// reply come from a cache. An exploration runs few scripts in few situations, many thousand times, and
// takes little more than half the time with the cache. Situations that differ only in the letters of their
// tokens are the same, unless the script examines letters.

// scriptCache has the effects of scripts, for all servers of this process. The key is the SHA-256 of the
// script and of all that it could see.
var scriptCache sync.Map // [sha256.Size]byte -> scriptEffect

// scriptEffect is what a script did. Tokens are replaced by placeholders.
type scriptEffect struct {
	writes  [][]string // commands that write or publish, in order
	reads   [][]string // the other commands, for Observe
	context any        // of miniredis, for a command that a script calls
	reply   string     // in the Redis protocol
}

// scripts is the state of the scripts of one server.
type scripts struct {
	mu            sync.Mutex
	texts         map[string]string // by SHA-1: sent with EVAL, and not yet loaded into miniredis
	effect        *scriptEffect     // of the running script; nil: none is recorded
	deterministic bool              // the running script has the same effect in the same situation
	tokens        tokens            // that the running script sees

	withNumbers sync.Map // SHA-1 -> text, of the loaded scripts that correctNumbers changes
	queuedBy    sync.Map // the clients that have a script in their transaction
}

// handleScript executes EVAL and EVALSHA with the cache. It returns false if miniredis has to execute the
// command. Commands that a running script calls are recorded.
func (s *Server) handleScript(peer *server.Peer, command string, args []string) (handled bool) {
	scripts := s.scripts
	aboutScripts := strings.HasPrefix(command, "EVAL") || command == "SCRIPT"
	switch {
	case peer.ClientName == internalPeer:
		return false
	case calledByScript(peer):
		scripts.record(peer, command, args, s.Server().IsReadOnlyCommand(command))
		return command == "PUBLISH" && s.publish(peer, args)
	case !aboutScripts || len(args) == 0:
		return false
	}
	scripts.mu.Lock()
	defer scripts.mu.Unlock()
	cacheable := command == "EVAL" || command == "EVALSHA"
	if !cacheable || !s.singleCommand.Load() || inTransactionOrOtherDatabase(peer) {
		s.loadScripts(peer)
		return false
	}
	text := args[0]
	if command == "EVALSHA" {
		text = scripts.texts[text]
		if text == "" {
			return false
		}
	}
	reply := s.runScript(peer, text, args[1:])
	peer.WriteRaw(withErrorsOfRedis(reply))
	if !isError(reply) {
		if scripts.texts == nil {
			scripts.texts = map[string]string{}
		}
		scripts.texts[analyze(text).sha] = text
	}
	return true
}

// loadScripts loads the scripts that only the cache has run into miniredis, which must know them to
// execute the next command.
func (s *Server) loadScripts(peer *server.Peer) {
	for _, text := range s.scripts.texts {
		s.dispatch(peer, "SCRIPT", "LOAD", text)
	}
	s.scripts.texts = nil
}

// runScript returns the reply of a script. The effect comes from the cache, or from the interpreter if the
// situation is new.
func (s *Server) runScript(peer *server.Peer, text string, args []string) (reply string) {
	script, scripts, situation := analyze(text), s.scripts, s.situation(peer, args)
	scripts.tokens = tokensIn(situation, text)
	key := sha256.Sum256([]byte(script.sha + "\n" + scripts.tokens.hide(situation) + scripts.tokens.order(script) + timeFor(script, args)))
	if effect, ok := scriptCache.Load(key); ok {
		return s.applyEffect(effect.(scriptEffect))
	}
	scripts.effect = new(scriptEffect)
	defer func() { scripts.effect = nil }()
	scripts.deterministic = !script.looksAtLetters && !strings.Contains(situation, `\`) && s.PubSubNumPat() == 0
	reply = s.dispatch(peer, slices.Concat([]string{"EVAL", text}, args)...)
	if scripts.deterministic && !isError(reply) && s.Lacks() == "" {
		scripts.effect.reply = scripts.tokens.hide(reply)
		scriptCache.Store(key, *scripts.effect)
	}
	return reply
}

// situation returns everything that a script can see, as text: arguments, keys and subscribers.
func (s *Server) situation(peer *server.Peer, args []string) string {
	text := fmt.Appendf(nil, "%q %d %t", args, s.PubSubNumPat(), peer.Resp3)
	for _, key := range s.Keys() {
		var value any = s.parts(key)
		if items, err := s.List(key); err == nil {
			value = items
		}
		text = fmt.Appendf(text, "\n%q %s %q %d", key, s.Type(key), value, s.TTL(key))
	}
	for _, channel := range s.PubSubChannels("") {
		text = fmt.Appendf(text, "\n%q %d", channel, s.PubSubNumSub(channel)[channel])
	}
	return string(text)
}

// timeFor returns the time, if the script may ask for it, and else "".
func timeFor(script *scriptInfo, args []string) string {
	if !script.mentionsTime && !slices.ContainsFunc(args, mentionsTime) {
		return ""
	}
	return fmt.Sprint(" ", bubble.Timestamp(time.Now()))
}

// deterministicCommands have the same effect whenever a script sees the same situation.
var deterministicCommands = strings.Fields("GET SET SETNX SETEX PSETEX GETSET GETDEL MGET INCR INCRBY DECR DECRBY " +
	"DEL UNLINK DELEX EXISTS TYPE EXPIRE PEXPIRE PERSIST TTL PTTL PUBLISH " +
	"HGET HSET HSETNX HDEL HEXISTS HINCRBY HLEN LPUSH RPUSH LPOP RPOP LREM LPOS LLEN LINDEX LRANGE " +
	"SADD SREM SISMEMBER SCARD SMEMBERS ZADD ZREM ZRANK ZREVRANK ZSCORE ZCARD ZCOUNT ZINCRBY ZRANGE ZREVRANGE " +
	"ZRANGEBYSCORE ZREVRANGEBYSCORE ZREMRANGEBYSCORE ZREMRANGEBYRANK ZPOPMIN ZPOPMAX TIME")

// record adds a command of the running script to its effect. TIME is like a write: the next TIME has another result.
func (s *scripts) record(peer *server.Peer, command string, args []string, readOnly bool) {
	if s.effect == nil {
		return
	}
	absoluteTime := func(option string) bool { return strings.HasSuffix(strings.ToUpper(option), "XAT") }
	s.deterministic = s.deterministic && slices.Contains(deterministicCommands, command) && !slices.ContainsFunc(args, absoluteTime)
	call := []string{command}
	for _, arg := range args {
		call = append(call, s.tokens.hide(arg))
	}
	if readOnly && command != "TIME" {
		s.effect.reads = append(s.effect.reads, call)
	} else {
		s.effect.writes, s.effect.context = append(s.effect.writes, call), peer.Ctx
	}
}

// applyEffect repeats the writes of a script as one atomic step, and returns its reply.
func (s *Server) applyEffect(effect scriptEffect) (reply string) {
	s.Lock()
	defer s.Unlock()
	if s.observer.Load() != nil {
		for _, read := range effect.reads {
			s.notify(read[0], s.scripts.withTokens(read[1:]))
		}
	}
	for _, write := range effect.writes {
		peer := server.NewPeer(bufio.NewWriterSize(io.Discard, 16))
		peer.Ctx = effect.context
		s.Server().Dispatch(peer, s.scripts.withTokens(write))
	}
	return s.scripts.tokens.show(effect.reply)
}

// withTokens replaces the placeholders in a command of an effect.
func (s *scripts) withTokens(command []string) (args []string) {
	for _, arg := range command {
		args = append(args, s.tokens.show(arg))
	}
	return args
}

// dispatch executes a command with the interpreter on behalf of a client, and returns the reply in the
// Redis protocol.
func (s *Server) dispatch(client *server.Peer, command ...string) (reply string) {
	var sent bytes.Buffer
	peer := server.NewPeer(bufio.NewWriterSize(&sent, 64))
	peer.ClientName, peer.Resp3 = internalPeer, client.Resp3
	s.Server().Dispatch(peer, command)
	peer.Flush()
	return sent.String()
}

func isError(reply string) bool { return strings.HasPrefix(reply, "-") }

const internalPeer = "this server" // the client name of dispatch

// calledByScript reports whether a script calls the command, and not a client.
func calledByScript(peer *server.Peer) bool {
	return peer.Ctx != nil && contextField(peer, "nested").Bool()
}

func inTransaction(peer *server.Peer) bool {
	return peer.Ctx != nil && !contextField(peer, "transaction").IsNil()
}

func inTransactionOrOtherDatabase(peer *server.Peer) bool {
	inOtherDatabase := peer.Ctx != nil && contextField(peer, "selectedDB").Int() != 0
	return inTransaction(peer) || inOtherDatabase
}

// contextField returns an unexported field of what miniredis keeps for a connection.
func contextField(peer *server.Peer, name string) reflect.Value {
	return reflect.ValueOf(peer.Ctx).Elem().FieldByName(name)
}
