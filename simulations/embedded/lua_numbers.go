package embedded

import (
	"strings"

	"github.com/alicebob/miniredis/v2/server"
)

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
