package embedded

import (
	"bufio"
	"bytes"
	"regexp"
	"strings"

	"github.com/alicebob/miniredis/v2/server"
)

// miniredis reports every error of a running script as "Error compiling script", with a stack. Redis replies with the
// error itself and its line, so the error of a command keeps its code, such as WRONGTYPE. These differences remain: the
// reply lacks the SHA-1, the interpreter has its own wording, and a table that a script passes to error is not read.

// runtimeError finds the message, the built-in function that has raised it, and the line of the script. The two frames
// that it skips are those with which miniredis guards the global variables.
var runtimeError = regexp.MustCompile(`(?m)^-ERR Error compiling script \(new function\): (?::\d+: )?(.*?)(?: script: \w+, &c\.)?` +
	` stack traceback: +(?:\[G\]: in function '(\w+)' +)?(?::9: in function <:5>|:16: in function <:14>)?.*?:(\d+): in .*\r$`)

var errorCode = regexp.MustCompile(`^[A-Z]+ `)

// withErrorsOfRedis corrects the errors of scripts in a reply.
func withErrorsOfRedis(reply string) string {
	if !strings.Contains(reply, " stack traceback: ") {
		return reply
	}
	return runtimeError.ReplaceAllStringFunc(reply, func(text string) string {
		found := runtimeError.FindStringSubmatch(text)
		message, function, line := found[1], found[2], "user_script:"+found[3]
		switch hasCode := errorCode.MatchString(message); {
		case hasCode && function != "error" && function != "assert": // a command has failed
		case function == "call":
			message = "ERR " + message
		default:
			message = "ERR " + line + ": " + message
		}
		return "-" + message + " on @" + line + ".\r"
	})
}

// correctErrors answers a command of a client that runs scripts without the cache: EVAL and its variants, or EXEC.
func (s *Server) correctErrors(client *server.Peer, command string, args []string) (handled bool) {
	isScript := strings.HasPrefix(command, "EVAL")
	switch {
	case client.ClientName == internalPeer || !isScript && command != "EXEC":
		return false
	case isScript && inTransaction(client):
		s.scripts.queuedBy.Store(client, true)
		return false
	case !isScript:
		if _, hasScript := s.scripts.queuedBy.LoadAndDelete(client); !hasScript {
			return false
		}
	}
	var sent bytes.Buffer
	peer := server.NewPeer(bufio.NewWriterSize(&sent, 64))
	peer.Ctx, peer.Resp3 = client.Ctx, client.Resp3
	if !s.correct(peer, command, args) {
		peer.ClientName = internalPeer
		s.Server().Dispatch(peer, append([]string{command}, args...))
	}
	peer.Flush()
	client.WriteRaw(withErrorsOfRedis(sent.String()))
	return true
}
