package faultsim

import (
	"crypto/sha1"
	"encoding"
	"encoding/hex"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
)

// traceCommand is a command as the trace shows it, without its reply.
func (rt *Runtime) traceCommand(cmd redis.Cmder) trace.Command {
	c := rt.TraceCommandHead(cmd.Name(), firstArg(cmd))
	for i, arg := range cmd.Args() {
		if i > 0 {
			c.Args = append(c.Args, rt.Labels.Argument(ArgText(arg)))
		}
	}
	return c
}

// traceCommand is the command, or EXEC with those that it executes, without replies.
func (r *roundTrip) traceCommand() trace.Command {
	c := r.process.rt.traceCommand(r.cmd)
	if r.isTransaction() {
		for _, cmd := range r.cmds[1 : len(r.cmds)-1] {
			c.Transaction = append(c.Transaction, r.process.rt.traceCommand(cmd))
		}
	}
	return c
}

// TraceCommandHead is traceCommand for a pending step, of which only this is known.
func (rt *Runtime) TraceCommandHead(name, firstArg string) trace.Command {
	c := trace.Command{Name: name, Script: rt.scriptName(name, firstArg)}
	if strings.HasPrefix(name, "eval") {
		c.Code = firstArg
	}
	return c
}

func (rt *Runtime) traceReply(cmd redis.Cmder, err error) trace.Reply {
	reply := TraceReply(cmd, err)
	if err == nil {
		reply.Text = rt.Labels.Reply(cmd, reply.Text)
	}
	reply.Message = LabelWords(reply.Message, rt.Labels.Argument)
	return reply
}

// LabelWords replaces each word of a message by its label.
func LabelWords(message string, label func(string) string) string {
	words := strings.Fields(message)
	for i, word := range words {
		words[i] = label(word)
	}
	return strings.Join(words, " ")
}

// TraceReply is the reply to a command as a trace shows it, but with its tokens.
func TraceReply(cmd redis.Cmder, err error) trace.Reply {
	switch {
	case errors.Is(err, redis.Nil):
		return trace.Reply{Nil: true}
	case errors.Is(err, redis.TxFailedErr):
		return trace.Reply{Error: true, Text: "aborted"}
	case err != nil && strings.Contains(err.Error(), "connection refused"):
		return trace.Reply{Error: true, Text: "refused"}
	case err != nil:
		message, _, _ := strings.Cut(err.Error(), "\n")
		if code, _, _ := strings.Cut(message, " "); code != "ERR" { // a specific code is enough
			message = code
		}
		return trace.Reply{Error: true, Text: message, Message: scriptError(cmd, err)}
	}
	return trace.Reply{Text: replyText(cmd)}
}

// refusals are the codes with which a server declines to run a script. They need no text.
var refusals = strings.Fields("NOSCRIPT LOADING READONLY OOM MOVED ASK TRYAGAIN CLUSTERDOWN")

var scriptSHA = regexp.MustCompile(` script: [0-9a-f]{40},`)

// scriptError returns the text of an error in a script, which EXEC may have run, without the SHA-1; "": it is another error.
func scriptError(cmd redis.Cmder, err error) string {
	_, fromRedis := errors.AsType[redis.Error](err)
	code, _, _ := strings.Cut(err.Error(), " ")
	if fromRedis && code == "ERR" && sendsByteOrderMark(cmd) {
		return ByteOrderMarkAdvice(i18n.Text("The script")) // Redis only reports an invalid character
	}
	runsScript := strings.HasPrefix(cmd.Name(), "eval") || cmd.Name() == "exec"
	if !runsScript || !fromRedis || slices.Contains(refusals, code) {
		return ""
	}
	return scriptSHA.ReplaceAllString(err.Error(), "")
}

// sendsByteOrderMark reports whether EVAL or SCRIPT LOAD sends a script that was saved as UTF-8 with a byte-order mark.
func sendsByteOrderMark(cmd redis.Cmder) bool {
	position, hasText := map[string]int{"eval": 1, "script": 2}[cmd.Name()]
	return hasText && position < len(cmd.Args()) && strings.HasPrefix(fmt.Sprint(cmd.Args()[position]), "\ufeff")
}

// ByteOrderMarkAdvice explains why Redis rejects a script that looks correct in an editor.
func ByteOrderMarkAdvice(script string) string {
	return i18n.Sprintf("%s begins with a byte-order mark, so Redis cannot compile it. Save it again as UTF-8 without BOM.", script)
}

// OtherReply is the text of a reply that is no single value.
const OtherReply = "done"

func replyText(cmd redis.Cmder) string {
	switch cmd := cmd.(type) {
	case *redis.Cmd:
		return fmt.Sprint(cmd.Val())
	case *redis.StringCmd:
		return cmd.Val()
	case *redis.StatusCmd:
		return cmd.Val()
	case *redis.IntCmd:
		return fmt.Sprint(cmd.Val())
	case *redis.DurationCmd:
		if cmd.Val() < 0 { // PTTL: there is no key, or it does not expire
			return fmt.Sprint(int64(cmd.Val()))
		}
		return trace.Seconds(cmd.Val())
	case *redis.BoolCmd:
		switch set := cmd.Name() == "set"; {
		case set && cmd.Val():
			return "OK"
		case set: // Redis answers nil, which go-redis turns into false
			return "nil"
		case cmd.Val():
			return "1"
		}
		return "0"
	}
	return OtherReply
}

// firstArg is the text of a script for EVAL, and its SHA-1 for EVALSHA.
func firstArg(cmd redis.Cmder) string {
	if args := cmd.Args(); len(args) > 1 {
		return ArgText(args[1])
	}
	return ""
}

// Arguments returns a command as the client sends it, with its name first.
func Arguments(cmd redis.Cmder) (command []string) {
	for _, arg := range cmd.Args() {
		command = append(command, ArgText(arg))
	}
	return command
}

// ArgText is an argument as the client sends it.
func ArgText(arg any) string {
	switch arg := arg.(type) {
	case string: // fmt would copy a whole script
		return arg
	case []byte:
		return string(arg)
	case time.Time:
		return arg.Format(time.RFC3339Nano)
	case time.Duration:
		return strconv.FormatInt(int64(arg), 10)
	case encoding.BinaryMarshaler: // such as a UUID
		data, _ := arg.MarshalBinary()
		return string(data)
	}
	return fmt.Sprint(arg)
}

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
