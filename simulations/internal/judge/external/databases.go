package external

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"

	"redislocklab/simulations/internal/support/resp"
)

// databases keeps the databases of a program apart. A run has only one: the judge reads no other, and on the user's
// server the others are not the lab's. So a key keeps its name in the first database in which the program uses it, and
// gets a prefix in the others.
type databases struct {
	mu    sync.Mutex
	first map[string]int // by key
}

func (c *connection) selectDatabase(args []string) any {
	const count = 16 // the default of Redis
	if len(args) != 1 {
		return wrongArguments("select")
	}
	number, err := strconv.Atoi(args[0])
	if err != nil {
		return errors.New("ERR value is not an integer or out of range")
	}
	if number < 0 || number >= count {
		return errors.New("ERR DB index is out of range")
	}
	c.database = number
	return resp.Status("OK")
}

// separate returns a command for this database as the server gets it.
func (d *databases) separate(database int, command []string) []string {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.first == nil {
		d.first = map[string]int{}
	}
	command = slices.Clone(command)
	for _, i := range keysOf(command) {
		if first, known := d.first[command[i]]; !known {
			d.first[command[i]] = database
		} else if first != database {
			command[i] = fmt.Sprintf("db%d:%s", database, command[i])
		}
	}
	return command
}

// keysOf returns the indexes of the keys in a command. In a command that it does not know, that is the first argument.
func keysOf(command []string) (indexes []int) {
	first, end, step := 1, 2, 1
	counted := func(at int) { // the number of keys precedes them
		count := 0
		if at < len(command) {
			count, _ = strconv.Atoi(command[at])
		}
		first, end = at+1, at+1+min(count, len(command))
	}
	switch strings.ToLower(command[0]) {
	case "script", "function", "publish", "spublish", "pubsub", "echo", "ping", "info", "keys", "scan", "wait", "waitaof",
		"config", "cluster", "flushall", "flushdb":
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
