package external

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/support/i18n"
)

// A real server may have data that is not the lab's. The guard protects it from a lock that is careless, not from one that
// is malicious: a script can compute the name of any key or command.

// inProcess is the address in the clients of a server that runs inside of this process.
const inProcess = "127.0.0.1:0"

// wholeServer has the commands that change more than the keys that they name, or another database.
var wholeServer = strings.Fields("flushall flushdb swapdb move migrate shutdown debug save bgsave bgrewriteaof " +
	"replicaof slaveof failover acl module")

// harmlessSubcommands has the commands of which all other subcommands change the whole server.
var harmlessSubcommands = map[string][]string{
	"script": {"load", "exists"}, "function": {"list"}, "config": {"get"}, "cluster": {"info", "nodes", "slots", "shards"},
}

// wholeServerInScript finds such a command in a script.
var wholeServerInScript = regexp.MustCompile(`(?i)call\s*\(\s*['"](flushall|flushdb|swapdb|move|select)['"]`)

// forbids returns why the server must not get a command; "": it may.
func (u *upstream) forbids(command []string) (reason string) {
	if !u.isReal {
		return ""
	}
	if name := changesWholeServer(command); name != "" {
		return i18n.Sprintf("the lab does not send %s to a real server, because it changes more than the keys of the lock", strings.ToUpper(name))
	}
	if users, err := redis.ParseURL(os.Getenv("REDIS_URL")); err != nil || users.Addr != u.client.Options().Addr {
		return ""
	}
	for _, i := range keysOf(command) {
		if !strings.Contains(command[i], u.lock) {
			return i18n.Sprintf("the key %.40q lacks the name of the lock, so it may be one of yours: judge the lock without REDIS_URL", command[i])
		}
	}
	return ""
}

// changesWholeServer returns the name of the command that does so, which a script may call; "": there is none.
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
	if name == "eval" || name == "script" {
		if call := wholeServerInScript.FindStringSubmatch(strings.Join(args, " ")); call != nil {
			return call[1]
		}
	}
	return ""
}
