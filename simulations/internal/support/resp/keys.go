package resp

import (
	"slices"
	"strconv"
	"strings"
)

// KeysOf returns the indexes of the keys in a command. In a command that it does not know, that is the first argument.
func KeysOf(command []string) (indexes []int) {
	first, end, step := 1, 2, 1
	counted := func(at int) { // the number of keys precedes them
		count := 0
		if at < len(command) {
			count, _ = strconv.Atoi(command[at])
		}
		first, end = at+1, at+1+step*min(count, len(command))
	}
	switch strings.ToLower(command[0]) {
	case "script", "function", "publish", "spublish", "pubsub", "echo", "ping", "info", "scan", "wait", "waitaof",
		"config", "cluster", "flushall", "flushdb", "hello", "auth", "client", "command",
		"subscribe", "psubscribe", "ssubscribe", "unsubscribe", "punsubscribe", "sunsubscribe":
		return nil
	case "del", "unlink", "exists", "touch", "mget", "watch", "pfcount", "pfmerge",
		"sdiff", "sinter", "sunion", "sdiffstore", "sinterstore", "sunionstore":
		end = len(command)
	case "bitop":
		first, end = 2, len(command)
	case "mset", "msetnx":
		end, step = len(command), 2
	case "msetex":
		step = 2
		counted(1)
	case "blpop", "brpop", "bzpopmin", "bzpopmax":
		end = len(command) - 1
	case "rename", "renamenx", "copy", "smove", "lmove", "blmove", "rpoplpush", "brpoplpush",
		"zrangestore", "geosearchstore", "lcs":
		end = 3
	case "object", "memory", "xgroup", "xinfo":
		first, end = 2, 3
	case "lmpop", "zmpop", "zdiff", "zinter", "zunion", "sintercard", "zintercard":
		counted(1)
	case "eval", "evalsha", "eval_ro", "evalsha_ro", "fcall", "fcall_ro", "blmpop", "bzmpop":
		counted(2)
	case "zdiffstore", "zinterstore", "zunionstore":
		if len(command) > 1 {
			indexes = []int{1} // the destination
		}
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
