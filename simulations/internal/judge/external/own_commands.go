package external

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/resp"
)

// The lists through which a program gets its calls and returns their results.
const (
	callsKey   = "lab:calls"
	resultsKey = "lab:results"
)

// handshake has the commands with which clients begin and check a connection. They also do that between two runs, when
// there is no server.
var handshake = strings.Fields("hello client auth select readonly quit ping info command")

// isOwn reports whether the lab answers a command itself: it belongs to the handshake or to the calls.
func isOwn(command []string) bool {
	switch name := strings.ToLower(command[0]); name {
	case "blpop", "brpop":
		return len(command) > 2 && strings.EqualFold(command[1], callsKey)
	case "rpush", "lpush":
		return len(command) > 2 && strings.EqualFold(command[1], resultsKey)
	default:
		return slices.Contains(handshake, name)
	}
}

// handle returns the reply to such a command. The commands in following have arrived with it.
func (c *connection) handle(name string, args []string, following [][]string) any {
	switch name {
	case "hello":
		return c.hello(args)
	case "client":
		return c.client(args)
	case "select":
		return c.selectDatabase(args)
	case "ping":
		return c.ping(args)
	case "info":
		return "# Server\r\nredis_version:7.4.0\r\nredis_mode:standalone\r\n"
	case "command":
		return []any{}
	case "blpop", "brpop":
		return c.nextCall(args[len(args)-1], following)
	case "rpush", "lpush":
		for _, result := range args[1:] {
			c.process.returnResult(result)
		}
		return int64(1)
	}
	return resp.Status("OK")
}

func (c *connection) hello(args []string) any {
	if len(args) > 0 {
		if args[0] != "2" && args[0] != "3" {
			return errors.New("NOPROTO unsupported protocol version")
		}
		c.version, _ = strconv.Atoi(args[0])
	}
	if n := len(args); n > 2 && strings.EqualFold(args[n-2], "setname") {
		c.name = args[n-1]
	}
	return map[any]any{"server": "redis", "version": "7.4.0", "proto": int64(c.version), "id": c.id, "mode": "standalone", "role": "master", "modules": []any{}}
}

// client answers CLIENT. It rejects the subcommands on whose effect a lock could rely.
func (c *connection) client(args []string) any {
	if len(args) == 0 {
		return wrongArguments("client")
	}
	has := func(option string) bool {
		return slices.ContainsFunc(args, func(arg string) bool { return strings.EqualFold(arg, option) })
	}
	switch subcommand := strings.ToUpper(args[0]); subcommand {
	case "ID":
		return c.id
	case "GETNAME":
		return c.name
	case "SETNAME":
		if len(args) != 2 {
			return wrongArguments("client|setname")
		}
		c.name = args[1]
		if args[1] == "" {
			c.name = nil
		}
	case "TRACKING":
		if has("on") && !has("optin") { // OPTIN has no effect before CLIENT CACHING
			return c.process.reject("CLIENT TRACKING")
		}
	case "CACHING", "KILL", "LIST", "PAUSE", "REPLY", "UNBLOCK":
		return c.process.reject("CLIENT " + subcommand)
	}
	return resp.Status("OK")
}

func (c *connection) ping(args []string) any {
	switch {
	case len(args) > 1:
		return wrongArguments("ping")
	case c.process.inCall.Load() && c.process.outage.Load().failsPing(c):
		return errors.New("ERR Redis is unreachable")
	case c.version == 2 && c.isSubscribed():
		return []any{"pong", strings.Join(args, "")}
	case len(args) == 1:
		return args[0]
	}
	return resp.Status("PONG")
}

// outage follows a lost request, and lasts until the next request or call. The lab answers PING itself,
// but must not tell a lock that Redis is up then.
type outage struct {
	newestConnection int64 // its id, when the request failed
	pings            atomic.Int32
}

// failsPing counts a PING and reports whether it fails; o may be nil. The first one always does. After that, a new
// connection works, so that a pool can replace one that failed its health check. The others recover after a few more,
// because a lock may wait until PING succeeds.
func (o *outage) failsPing(c *connection) bool {
	const mostFailures = 5
	if o == nil {
		return false
	}
	nth := o.pings.Add(1)
	return nth == 1 || nth <= mostFailures && c.id <= o.newestConnection
}

func wrongArguments(command string) error {
	return fmt.Errorf("ERR wrong number of arguments for '%s' command", command)
}

// returnResult returns the result of a call to the lab. A second one would be taken for that of the next call.
func (p *process) returnResult(result string) {
	if !p.awaitsResult.CompareAndSwap(true, false) {
		p.fail(i18n.Text("the program returns a result without a call"))
		return
	}
	select {
	case p.results <- result:
	case <-p.killed:
	}
}

// sharesConnection is why a lock cannot be judged if Redis would hold its commands back until the next call.
const sharesConnection = "the lock and the adapter's BLPOP need separate connections"

// nextCall waits for the next call of the lab. timeout is in seconds; 0: for ever.
func (c *connection) nextCall(timeout string, following [][]string) any {
	_, _ = c.out.WriteTo(c.net)
	var over <-chan time.Time
	if seconds, _ := strconv.ParseFloat(timeout, 64); seconds > 0 {
		over = time.After(time.Duration(seconds * float64(time.Second)))
	}
	check := func(blocked [][]string) {
		if slices.ContainsFunc(blocked, func(command []string) bool { return !isOwn(command) }) {
			c.process.fail(i18n.Text(sharesConnection))
		}
	}
	check(following)
	closed := make(chan struct{})
	defer c.watch(check, func() { close(closed) })()
	select {
	case call := <-c.process.calls:
		return []any{callsKey, call}
	case <-over:
	case <-closed:
	case <-c.process.killed:
	}
	return resp.NoList{}
}

// transaction is what a connection has sent after MULTI. The server gets each command at once, because it may refuse to
// queue it. But only EXEC is a step of the run.
type transaction struct {
	commands [][]string
	failed   bool // the lab has answered one of them with an error
}

// answerInTransaction answers MULTI, EXEC and DISCARD, and the commands between them.
func (c *connection) answerInTransaction(name string, command []string) {
	answer := func(value any) { resp.Write(c.out, value, c.version) }
	end := func() { c.multi, c.transactions = nil, c.transactions+1 }
	answeredOnlyByLab := isOwn(command) && name != "ping" && name != "info"
	switch {
	case c.multi == nil && name == "multi":
		c.multi = new(transaction)
		answer(resp.Status("OK"))
	case c.multi == nil:
		answer(errors.New("ERR " + strings.ToUpper(name) + " without MULTI"))
	case name == "multi":
		answer(errors.New("ERR MULTI calls can not be nested"))
	case name == "watch":
		answer(errors.New("ERR WATCH inside MULTI is not allowed"))
	case name == "discard":
		end()
		answer(resp.Status("OK"))
	case name == "exec" && c.multi.failed:
		end()
		answer(resp.Error("EXECABORT Transaction discarded because of previous errors."))
	case name == "exec":
		c.forward(&request{commands: c.multi.commands, transaction: true})
		end()
	case isSubscription(name) || answeredOnlyByLab:
		c.multi.failed = true
		answer(c.process.reject(i18n.Sprintf("the program sends %s after MULTI, which the lab does not support", strings.ToUpper(name))))
	default:
		r := &request{commands: append(slices.Clone(c.multi.commands), c.process.databases.separate(c.database, command)), queued: true}
		if c.forward(r) {
			c.multi.commands = r.commands
		} else {
			c.multi.failed = true
		}
	}
}
