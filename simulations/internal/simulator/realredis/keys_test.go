package realredis

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/resp"
)

// KeyExamples has a command for each case of KeysOf. An argument that begins with # is a key.
var KeyExamples = []string{
	"get #a", "SET #a b nx px 1", "hset #a b c", "time",

	"script exists a", "function list", "publish a b", "spublish a b", "pubsub numsub a", "echo a", "ping a", "info a", "scan 0",
	"wait 1 0", "waitaof 1 0 0", "config get a", "cluster info", "flushall async", "flushdb async", "hello 3", "auth a b",
	"client id", "command count", "subscribe a", "psubscribe a", "ssubscribe a", "unsubscribe a", "punsubscribe a",
	"sunsubscribe a",

	"del #a #b #c", "unlink #a #b", "exists #a #b", "touch #a #b", "mget #a #b", "watch #a #b", "pfcount #a #b", "pfmerge #a #b #c",
	"sdiff #a #b", "sinter #a #b", "sunion #a #b", "sdiffstore #a #b #c", "sinterstore #a #b #c", "sunionstore #a #b #c",
	"bitop and #a #b #c",

	"mset #a b #c d", "msetnx #a b #c d", "msetex 2 #a b #c d nx px 1",

	"blpop #a #b 0", "brpop #a #b 0", "bzpopmin #a #b 0", "bzpopmax #a #b 0",

	"rename #a #b", "renamenx #a #b", "copy #a #b replace", "smove #a #b c", "lmove #a #b left left", "blmove #a #b left left 0",
	"rpoplpush #a #b", "brpoplpush #a #b 0", "zrangestore #a #b 0 1", "geosearchstore #a #b frommember c byradius 1 m",
	"lcs #a #b len",

	"object encoding #a", "memory usage #a samples 1", "xgroup create #a b 0", "xinfo stream #a",

	"lmpop 2 #a #b left", "zmpop 2 #a #b min", "zdiff 2 #a #b withscores", "zinter 2 #a #b withscores", "zunion 2 #a #b withscores",
	"sintercard 2 #a #b limit 1", "zintercard 2 #a #b limit 1",

	"eval a 0 b", "eval a 2 #b #c d", "evalsha a 1 #b c", "eval_ro a 1 #b c", "evalsha_ro a 1 #b c", "fcall a 1 #b c",
	"fcall_ro a 1 #b c", "blmpop 0 2 #a #b left", "bzmpop 0 2 #a #b min",

	"zdiffstore #a 2 #b #c", "zinterstore #a 2 #b #c weights 1 2", "zunionstore #a 2 #b #c weights 1 2",

	"xread count 1 STREAMS #a #b 0 0", "xreadgroup group a b streams #c #d 0 0",
}

// ParseExample returns the command of an example, and the indexes of its keys.
func ParseExample(example string) (command []string, keys []int) {
	command = strings.Fields(example)
	for i, arg := range command {
		if strings.HasPrefix(arg, "#") {
			keys = append(keys, i)
		}
	}
	return command, keys
}

func TestKeysOf(t *testing.T) {
	for _, example := range KeyExamples {
		command, keys := ParseExample(example)
		require.Equal(t, keys, resp.KeysOf(command), example)
	}
}

// A lock can send any command, even one that is cut short or has a wrong count.
func TestKeysOfStaysWithinTheCommand(t *testing.T) {
	malformed := []string{"eval a -1 b", "eval a b c", "eval a 9223372036854775807 b", "msetex 9223372036854775807 a b"}
	for _, example := range append(malformed, KeyExamples...) {
		command := strings.Fields(example)
		for length := 1; length <= len(command); length++ {
			for _, i := range resp.KeysOf(command[:length]) {
				require.True(t, 0 < i && i < length, "index %d in %s", i, command[:length])
			}
		}
	}
}
