package embedded

import (
	"bufio"
	"bytes"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/alicebob/miniredis/v2/server"
)

// This file corrects the replies of miniredis that differ from those of Redis in a way that can change a verdict. The
// tests of package external compare the two servers, and list the differences that remain.

// correct answers a command if miniredis would answer it wrongly.
func (s *Server) correct(peer *server.Peer, command string, args []string) (handled bool) {
	if command == "EVAL" || command == "EVALSHA" || command == "SCRIPT" {
		return s.correctNumbers(peer, command, args)
	}
	if peer.ClientName == internalPeer {
		return false
	}
	switch command {
	case "TTL":
		return len(args) == 1 && s.roundTTL(peer, args[0])
	case "SET":
		return rejectSet(peer, args) || s.expireOnTime(peer, command, args)
	case "GETEX", "RESTORE":
		return s.expireOnTime(peer, command, args)
	case "ZRANGE", "ZREVRANGE", "ZRANGEBYSCORE", "ZREVRANGEBYSCORE":
		return len(args) > 3 && hasOption(args[3:], "WITHSCORES") && s.typeScores(peer, command, args, true)
	case "ZPOPMIN", "ZPOPMAX":
		return s.typeScores(peer, command, args, len(args) > 1)
	}
	return false
}

func hasOption(options []string, option string) bool {
	return slices.ContainsFunc(options, func(arg string) bool { return strings.EqualFold(arg, option) })
}

// roundTTL answers TTL with the nearest second. miniredis rounds down, so a lock would seem free in its last second.
func (s *Server) roundTTL(peer *server.Peer, key string) (handled bool) {
	if inTransaction(peer) { // only miniredis can queue a command, and the script comes back here
		s.Server().Dispatch(peer, []string{"EVAL", "return redis.call('TTL', KEYS[1])", "1", key})
		return true
	}
	milliseconds, err := strconv.Atoi(strings.Trim(s.askAs(peer, "PTTL", key), ":\r\n"))
	if err != nil || milliseconds < 0 {
		return false
	}
	peer.WriteInt((milliseconds + 500) / 1000)
	return true
}

// rejectSet answers the forms of SET that only miniredis accepts.
func rejectSet(peer *server.Peer, args []string) (handled bool) {
	options := args[min(2, len(args)):]
	switch {
	case hasOption(options, "NX") && hasOption(options, "XX"):
		peer.WriteError("ERR syntax error")
	case slices.ContainsFunc(options, func(arg string) bool { return strings.HasPrefix(arg, "+") }) && !hasOption(options, "IFEQ"):
		peer.WriteError("ERR value is not an integer or out of range")
	default:
		return false
	}
	return true
}

// typeScores answers a command that returns members with their scores. In RESP3 a score is a number, and forms a pair with
// its member if there can be several.
func (s *Server) typeScores(peer *server.Peer, command string, args []string, pairs bool) (handled bool) {
	if !peer.Resp3 || inTransaction(peer) {
		return false
	}
	text := s.askAs(peer, append([]string{command}, args...)...)
	reply, _ := server.ParseReply(bufio.NewReader(strings.NewReader(text)))
	values, _ := reply.([]any)
	if len(values) == 0 {
		peer.WriteRaw(text)
		return true
	}
	if pairs {
		peer.WriteLen(len(values) / 2)
	}
	for pair := range slices.Chunk(values, 2) {
		peer.WriteLen(2)
		peer.WriteBulk(fmt.Sprint(pair[0]))
		peer.WriteRaw(fmt.Sprintf(",%s\r\n", pair[1]))
	}
	return true
}

// askAs returns the reply of miniredis in RESP2, to a command in the context of a client or of a running script.
func (s *Server) askAs(client *server.Peer, command ...string) (reply string) {
	var sent bytes.Buffer
	peer := server.NewPeer(bufio.NewWriterSize(&sent, 16))
	peer.ClientName, peer.Ctx = internalPeer, client.Ctx
	s.Server().Dispatch(peer, command)
	peer.Flush()
	return sent.String()
}

// In Redis, tostring keeps 14 digits of a number, so two times in microseconds can become the same token. In miniredis it
// keeps all. So a script that calls it runs behind these definitions, which have no line of their own.
const luaNumbers = `local tostring, tonumber = ` +
	`function(v) return type(v) == 'number' and string.format('%.14g', v) or tostring(v) end, ` +
	`function(v, ...) return tonumber(v, ...) or type(v) == 'string' and tonumber((v:gsub('^(-?%d+)[eE]', '%1.0e')), ...) or nil end; `

// correctNumbers runs EVAL and EVALSHA with these definitions, and watches SCRIPT to know the texts.
func (s *Server) correctNumbers(peer *server.Peer, command string, args []string) (handled bool) {
	if len(args) == 0 {
		return false
	}
	known, text := &s.scripts.withNumbers, args[0]
	switch {
	case command == "SCRIPT" && strings.EqualFold(args[0], "FLUSH"):
		known.Clear()
		return false
	case command == "SCRIPT":
		if len(args) == 2 && strings.EqualFold(args[0], "LOAD") && printsNumbers(args[1]) {
			known.Store(analyze(args[1]).sha, args[1])
		}
		return false
	case command == "EVALSHA":
		loaded, found := known.Load(args[0])
		if !found {
			return false
		}
		text = loaded.(string)
	case !printsNumbers(text):
		return false
	case peer.ClientName != internalPeer: // otherwise, the cache knows the script
		s.dispatch(peer, "SCRIPT", "LOAD", text)
	}
	s.Server().Dispatch(peer, append([]string{"EVAL", luaNumbers + text}, args[1:]...))
	return true
}

// printsNumbers reports whether a script needs the definitions. Nothing may precede a header.
func printsNumbers(script string) bool {
	return strings.Contains(script, "tostring") && !strings.HasPrefix(script, luaNumbers) && !strings.HasPrefix(script, "#!")
}
