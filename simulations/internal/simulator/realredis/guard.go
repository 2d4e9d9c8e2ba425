package realredis

import (
	"cmp"
	"fmt"
	"net"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/resp"
)

// A real server may have data that is not the lab's. The guard protects it from a lock that is careless, not from one that
// is malicious: a script can compute the name of any key or command.

// Forbidden is the error for a command that the guard keeps from the server.
type Forbidden struct{ error }

// Guard returns why a real server must not get a command, or nil if it may. Each key must contain the lock's name.
func Guard(command []string, lock string) error {
	if name := changesWholeServer(command); name != "" {
		return Forbidden{i18n.Errorf("the lab does not send %s to a real server, because it changes more than the keys of the lock", strings.ToUpper(name))}
	}
	for _, i := range KeysOf(command) {
		if !strings.Contains(command[i], lock) {
			return Forbidden{i18n.Errorf("the key %.40q lacks the lock's name, so it may be one of yours: "+
				"put the name in every key, or judge the lock without REDIS_URL", command[i])}
		}
	}
	for _, call := range callInScript.FindAllStringSubmatch(strings.Join(command, " "), -1) {
		args := strings.Split(call[1], ",")
		for i, arg := range args {
			args[i] = cmp.Or(constant.ReplaceAllString(arg, "$1"), lock) // what the script computes gets the benefit of the doubt
		}
		if err := Guard(args, lock); err != nil {
			return err
		}
	}
	return nil
}

var callInScript = regexp.MustCompile(`(?:\.p|\b)call\s*\(([^()]*)`)   // its group has the arguments, up to a parenthesis
var constant = regexp.MustCompile(`(?s)^\s*['"]([^'"]*)['"]\s*$|^.*$`) // its group is empty for any other argument

// guardedConn fails the run instead of sending a forbidden command. A hook would not do, because WithTimeout drops it.
type guardedConn struct {
	net.Conn
	backend *backend
	unsent  []byte // the beginning of a command
}

func (c *guardedConn) Write(data []byte) (int, error) {
	c.unsent = append(c.unsent, data...)
	rest, handshake := c.unsent, []string{"select", strconv.Itoa(c.backend.users.DB)}
	for command, after, complete := resp.CutCommand(rest); complete; command, after, complete = resp.CutCommand(after) {
		if err := Guard(command, c.backend.runName); err != nil && !slices.Equal(command, handshake) {
			c.backend.fail(err)
			return 0, err
		}
		rest = after
	}
	_, err := c.Conn.Write(c.unsent[:len(c.unsent)-len(rest)])
	c.unsent = rest
	return len(data), err
}

// wholeServer has the commands that change more than the keys that they name, or another database.
var wholeServer = strings.Fields("flushall flushdb swapdb select move migrate shutdown debug save bgsave bgrewriteaof " +
	"replicaof slaveof failover acl module")

// harmlessSubcommands has the commands of which all other subcommands change the whole server.
var harmlessSubcommands = map[string][]string{
	"script": {"load", "exists"}, "function": {"list"}, "config": {"get"}, "cluster": {"info", "nodes", "slots", "shards"},
	"client": {"setinfo", "setname", "getname", "id", "info", "list", "maint_notifications", "tracking", "caching"},
}

// changesWholeServer returns the name of the command that does so; "": there is none.
func changesWholeServer(command []string) string {
	name, args := strings.ToLower(command[0]), command[1:]
	if slices.Contains(wholeServer, name) {
		return name
	}
	if len(args) == 0 {
		return ""
	}
	if harmless, found := harmlessSubcommands[name]; found && !slices.Contains(harmless, strings.ToLower(args[0])) {
		return fmt.Sprintf("%s %.20s", name, args[0])
	}
	for _, arg := range args[1:] {
		copiesToDatabase := name == "copy" && strings.EqualFold(arg, "db")
		storesSorted := name == "sort" && strings.EqualFold(arg, "store")
		if copiesToDatabase || storesSorted {
			return name + " " + arg
		}
	}
	return ""
}

// KeysOf returns the indexes of the keys in a command. In a command that it does not know, that is the first argument.
func KeysOf(command []string) (indexes []int) {
	first, end, step := 1, 2, 1
	counted := func(at int) { // the number of keys precedes them
		count := 0
		if at < len(command) {
			count, _ = strconv.Atoi(command[at])
		}
		first, end = at+1, at+1+min(count, len(command))
	}
	switch strings.ToLower(command[0]) {
	case "script", "function", "publish", "spublish", "pubsub", "echo", "ping", "info", "scan", "wait", "waitaof",
		"config", "cluster", "flushall", "flushdb", "hello", "auth", "client", "command",
		"subscribe", "psubscribe", "ssubscribe", "unsubscribe", "punsubscribe", "sunsubscribe":
		return nil
	case "del", "unlink", "exists", "touch", "mget", "watch", "sdiff", "sinter", "sunion", "sdiffstore", "sinterstore", "sunionstore":
		end = len(command)
	case "mset", "msetnx":
		end, step = len(command), 2
	case "blpop", "brpop", "bzpopmin", "bzpopmax":
		end = len(command) - 1
	case "rename", "renamenx", "copy", "smove", "lmove", "blmove", "rpoplpush", "brpoplpush", "zrangestore":
		end = 3
	case "object", "memory", "xgroup", "xinfo":
		first, end = 2, 3
	case "lmpop", "zmpop", "zdiff", "zinter", "zunion", "sintercard", "zintercard":
		counted(1)
	case "eval", "evalsha", "eval_ro", "evalsha_ro", "fcall", "fcall_ro", "blmpop", "bzmpop":
		counted(2)
	case "xread", "xreadgroup":
		first = 1 + slices.IndexFunc(command, func(arg string) bool { return strings.EqualFold(arg, "streams") })
		end = first + (len(command)-first)/2
	}
	for i := max(first, 1); i < min(end, len(command)); i += step {
		indexes = append(indexes, i)
	}
	return indexes
}
