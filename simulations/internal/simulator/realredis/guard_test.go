package realredis

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestGuardForbidsWhatChangesTheWholeServer(t *testing.T) {
	for text, named := range map[string]string{
		"flushall": "FLUSHALL", "FlushDB async": "FLUSHDB", "swapdb 0 1": "SWAPDB", "select 1": "SELECT", "move own 1": "MOVE",
		"migrate own 1 own 0 1": "MIGRATE", "shutdown": "SHUTDOWN", "debug reload": "DEBUG", "save": "SAVE", "bgsave": "BGSAVE",
		"bgrewriteaof": "BGREWRITEAOF", "replicaof no one": "REPLICAOF", "slaveof no one": "SLAVEOF", "failover": "FAILOVER",
		"acl deluser own": "ACL", "module unload own": "MODULE",

		"script flush": "SCRIPT FLUSH", "function load own": "FUNCTION LOAD", "config set save own": "CONFIG SET",
		"cluster reset": "CLUSTER RESET", "client kill id 1": "CLIENT KILL",

		"copy own own:2 DB 1": "COPY DB", "sort own store stock": "SORT STORE",
	} {
		for _, err := range []error{GuardServer(strings.Fields(text)), Guard(strings.Fields(text), "own")} {
			require.ErrorAs(t, err, new(Forbidden), text)
			require.ErrorContains(t, err, " "+named+" ", text)
		}
	}
}

func TestGuardAllowsWhatALockNeeds(t *testing.T) {
	for _, text := range []string{
		"script load return", "SCRIPT EXISTS a", "function list", "config get maxmemory", "cluster info", "cluster nodes",
		"cluster slots", "cluster shards", "client setinfo a b", "client setname a", "client getname", "client id", "client info",
		"client list", "client maint_notifications on", "client tracking on", "client caching yes", "client", "multi",
		"copy own own:2", "sort own", "set own db", "set own store", "set own redis.call('flushall')",
	} {
		require.NoError(t, Guard(strings.Fields(text), "own"), text)
	}
}

func TestGuardNeedsTheNameInEveryKey(t *testing.T) {
	for _, example := range KeyExamples {
		command, keys := ParseExample(example)
		if GuardServer(command) != nil {
			continue
		}
		for _, i := range keys {
			command[i] = "lock:{own}:" + command[i]
		}
		require.NoError(t, Guard(command, "own"), example)
		for _, i := range keys {
			own := command[i]
			command[i] = "stock"
			require.ErrorContains(t, Guard(command, "own"), `"stock"`, example)
			command[i] = own
		}
	}
}

// The empty database protects the keys that a script can reach, so only commands that go further are forbidden there.
func TestGuardReadsOnlyTheCommandsOfAScript(t *testing.T) {
	for script, forbidden := range map[string]bool{
		`redis.call('flushall')`:                              true,
		`redis.call("GET", KEYS[1]) redis.pcall ( "FLUSHDB")`: true,
		`server.call("select", 0)`:                            true,
		`redis.call("MOVE", KEYS[1], 0)`:                      true,
		`redis.call("COPY", KEYS[1], name(), "DB", 0)`:        true,
		`redis.call("COPY", KEYS[1], KEYS[2])`:                false,
		`redis.call("HSET", KEYS[1], "db", "flushall")`:       false,
		`redis.call("INCR", "stock")`:                         false,
		`return 1 -- redis.call("incr", "count")`:             false,
	} {
		for _, command := range [][]string{{"EVAL", script, "1", "own"}, {"SCRIPT", "LOAD", script}} {
			require.Equal(t, forbidden, Guard(command, "own") != nil, fmt.Sprint(command))
		}
	}
}
