package sim

import (
	"crypto/sha1"
	"encoding/hex"
	"strings"

	"github.com/redis/go-redis/v9"
)

// A script is named in its first line: "-- unlock.lua: …". The client sends its SHA-1 (EVALSHA) and, if the
// server does not know it, the text (EVAL). Both together are one step.

// scriptName is the name of a script that is sent as its SHA-1 or its text; "" if it has none.
func (rt *Runtime) scriptName(command, script string) string {
	if command != "eval" && command != "evalsha" {
		return ""
	}
	if name, ok := rt.scriptNames[script]; ok {
		return name
	}
	if command == "evalsha" {
		return script // isRequestedScript replaces it in the trace
	}
	return nameInScript(script)
}

func nameInScript(text string) string {
	name, _, _ := strings.Cut(strings.TrimPrefix(text, "-- "), ":")
	if !strings.HasSuffix(name, ".lua") || strings.ContainsAny(name, " \n") {
		return ""
	}
	return name
}

// scriptMissing reports whether the server does not know the script of an EVALSHA.
func (p *Process) scriptMissing(cmd redis.Cmder, err error) bool {
	if cmd.Name() != "evalsha" || err == nil || !strings.HasPrefix(err.Error(), "NOSCRIPT") {
		return false
	}
	p.rt.mu.Lock()
	defer p.rt.mu.Unlock()
	p.requestedScript = firstArg(cmd)
	return true
}

// isRequestedScript reports whether cmd sends the text of the script that was missing.
func (p *Process) isRequestedScript(cmd redis.Cmder) bool {
	p.rt.mu.Lock() // two goroutines of a process may send commands at once
	defer p.rt.mu.Unlock()
	if p.requestedScript == "" || cmd.Name() != "eval" {
		return false
	}
	if sum := sha1.Sum([]byte(firstArg(cmd))); !strings.EqualFold(hex.EncodeToString(sum[:]), p.requestedScript) {
		return false // the client has loaded that script in another way
	}
	name := nameInScript(firstArg(cmd))
	p.rt.scriptNames[p.requestedScript] = name
	p.rt.Observer.NameScript(p.requestedScript, name)
	p.requestedScript = ""
	return true
}
