package embedded

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"
)

// situation is the state of a server and the arguments with which a script then runs.
type situation struct {
	commands []string // sent first; a comma stands for a newline, and SLEEP for an hour
	args     []any
}

// The cache must not use the effect that a script had in a similar situation.
func TestSimilarSituationsAreNotConfused(t *testing.T) {
	const one, two = "AAAAAAAAAAAAAAA1", "BBBBBBBBBBBBBBB2"
	get := `return redis.call('GET', KEYS[1])`
	for name, c := range map[string]struct {
		script        string
		first, second situation
	}{
		"another database":         {get, situation{}, situation{commands: []string{"SET key there", "SELECT 1", "SET key here"}}},
		"newline in an argument":   {`return #ARGV`, situation{args: []any{"a", "b"}}, situation{args: []any{"a\nb"}}},
		"list or string":           {`return redis.call('TYPE', KEYS[1]).ok`, situation{commands: []string{"SET key a"}}, situation{commands: []string{"RPUSH key a"}}},
		"newline in a list":        {`return redis.call('LLEN', KEYS[1])`, situation{commands: []string{"RPUSH key a b"}}, situation{commands: []string{"RPUSH key a,b"}}},
		"stream":                   {`return redis.call('XLEN', KEYS[1])`, situation{commands: []string{"XADD key 1-1 a b"}}, situation{commands: []string{"XADD key 1-1 a b", "XADD key 1-2 a b"}}},
		"TTL of a hash field":      {`return redis.call('HTTL', KEYS[1], 'FIELDS', 1, 'a')`, situation{commands: []string{"HSET key a b"}}, situation{commands: []string{"HSET key a b", "HEXPIRE key 9 FIELDS 1 a"}}},
		"time in nanoseconds":      {`return tonumber(ARGV[1]) < tonumber(ARGV[2]) and 1 or 0`, situation{args: []any{1700000000000000000, 1800000000000000000}}, situation{args: []any{1800000000000000000, 1700000000000000000}}},
		"compared tokens":          {`return ARGV[1] < ARGV[2] and 1 or 0`, situation{args: []any{one, two}}, situation{args: []any{two, one}}},
		"part of a token":          {`return string.sub(ARGV[1], 1, 4)`, situation{args: []any{one}}, situation{args: []any{two}}},
		"string method on a token": {`return ARGV[1]:sub(1, 4)`, situation{args: []any{one}}, situation{args: []any{two}}},
		"token in lower case":      {`return string.lower(ARGV[1])`, situation{args: []any{one}}, situation{args: []any{two}}},
		"concatenated tokens":      {`return ARGV[1] .. ARGV[2]`, situation{args: []any{one, two}}, situation{args: []any{two, one}}},
		"concatenated key":         {`return redis.call('GET', 'lock-' .. ARGV[1])`, situation{commands: []string{"SET lock-order-000017 a"}, args: []any{"order-000017"}}, situation{commands: []string{"SET lock-order-000018 a"}, args: []any{"order-000017"}}},
		"token in the script":      {`return ARGV[1] == '` + one + `' and 1 or 0`, situation{args: []any{one}}, situation{args: []any{two}}},
		"zero byte":                {`redis.call('SET', KEYS[1], ARGV[1]) return ARGV[1]`, situation{args: []any{"a\x00b"}}, situation{args: []any{"a\x00b"}}},
		"invalid command":          {`redis.pcall('SET', KEYS[1]) return redis.call('SET', KEYS[1], ARGV[1])`, situation{args: []any{"a"}}, situation{args: []any{"a"}}},
		"key in the script":        {`return redis.call('GET', 'lock-order-000017')`, situation{commands: []string{"SET lock-order-000017 a"}}, situation{commands: []string{"SET lock-order-000018 a"}}},
		"expired hash field":       {`return redis.call('HEXISTS', KEYS[1], 'a')`, situation{commands: []string{"HSET key a b"}}, situation{commands: []string{"HSET key a b", "HEXPIRE key 9 FIELDS 1 a", "SLEEP"}}},
		"pattern subscription":     {`return redis.call('PUBLISH', 'news', '')`, situation{commands: []string{"PSUBSCRIBE old*"}}, situation{commands: []string{"PSUBSCRIBE new*"}}},
		"absolute expiry":          {`redis.call('SET', KEYS[1], 'a', 'PXAT', ARGV[1]) return redis.call('PTTL', KEYS[1])`, situation{args: []any{946690000000}}, situation{commands: []string{"SLEEP"}, args: []any{946690000000}}},
	} {
		t.Run(name, func(t *testing.T) {
			scriptCache.Clear()
			want := c.second.run(t, c.script, interpret)
			c.first.run(t, c.script, runScript)
			require.Equal(t, want, c.second.run(t, c.script, runScript))
		})
	}
}

// Each script has different results for the two IDs, whatever their length.
func TestTheCacheNeverReturnsTheResultOfAnotherID(t *testing.T) {
	scripts := []string{
		`return tonumber(ARGV[1], 16) % 16`,
		`return tonumber (ARGV[1], 12) % 12`,
		`local base = 16 return tonumber(ARGV[1], base) % 16`,
		`return tonumber((ARGV[1]), tonumber(ARGV[3])) % 16`,
		`return tonumber(tonumber(ARGV[1], 16)) % 16`,
		`redis.call('SET', KEYS[1], ARGV[1]) return tonumber(redis.call('GET', KEYS[1]), 16) % 16`,
		`local convert = tonumber return convert(ARGV[1], 16) % 16`,
		`local cutoff = 'CUTOFF' return ARGV[1] > cutoff`,
		`return ARGV[1] > ARGV[2]`,
		`local ids = {ARGV[1], ARGV[2]} table.sort(ids) return ids[1] == ARGV[1]`,
	}
	constants := []string{`'CUTOFF'`, `"CUTOFF"`, `[[CUTOFF]]`, `[==[CUTOFF]==]`, `('CUTOFF')`, "--1\n'CUTOFF'--1\n"}
	for _, operator := range []string{"<", ">", "<=", ">="} {
		for _, constant := range constants {
			scripts = append(scripts, "return ARGV[1]"+operator+constant, "return "+constant+" "+operator+" ARGV[1]")
		}
	}
	for _, length := range []int{11, 15, 16, 32} {
		zeros := strings.Repeat("0", length-3)
		cutoff := zeros + "a2"
		for _, script := range scripts {
			script = strings.ReplaceAll(script, "CUTOFF", cutoff)
			requireOwnResult(t, script, []any{zeros + "a11", cutoff, 16}, []any{zeros + "a32", cutoff, 16})
		}
		requireOwnResult(t, `return ARGV[1] % 16`, []any{"0x" + zeros + "1"}, []any{"0x" + zeros + "2"})
	}
}

func TestOnlyLongTokensAreHidden(t *testing.T) {
	require.Equal(t, tokens{"v000000000000016"}, tokensIn("v0000000011 v00000000000015 v000000000000016", "return 1"))
}

// requireOwnResult runs the script with the first arguments, and checks that the cache doesn't change its next result.
func requireOwnResult(t *testing.T, script string, first, second []any) {
	scriptCache.Clear()
	want := situation{args: second}.run(t, script, interpret)
	require.NotEqual(t, want, situation{args: first}.run(t, script, runScript), script)
	require.Equal(t, want, situation{args: second}.run(t, script, runScript), script)
}

// run returns the reply of the script and the data after it.
func (s situation) run(t *testing.T, script string, run scriptRunner) (result string) {
	withServer(t, func(t *testing.T, server *Server, client redis.UniversalClient) {
		for _, command := range s.commands {
			if command == "SLEEP" {
				time.Sleep(time.Hour)
				continue
			}
			if pattern, ok := strings.CutPrefix(command, "PSUBSCRIBE "); ok {
				subscription := client.PSubscribe(t.Context(), pattern)
				defer subscription.Close()
				_, err := subscription.Receive(t.Context())
				require.NoError(t, err)
				continue
			}
			var words []any
			for _, word := range strings.Fields(command) {
				words = append(words, strings.ReplaceAll(word, ",", "\n"))
			}
			require.NoError(t, client.Do(t.Context(), words...).Err())
		}
		reply, err := run(server, client, redis.NewScript(script), []string{"key"}, s.args...)
		result = fmt.Sprintf("%#v %v\n%s", reply, err, server.Dump())
	})
	return result
}

// scriptRunner is runScript or interpret.
type scriptRunner func(server *Server, client redis.UniversalClient, script *redis.Script, keys []string, args ...any) (any, error)

// interpret runs a script without the cache, which a server uses only for commands that come through Carry.
func interpret(_ *Server, client redis.UniversalClient, script *redis.Script, keys []string, args ...any) (any, error) {
	return script.Run(context.Background(), client, keys, args...).Result()
}

// The explorer merges states whose Dump is equal.
func TestDumpDistinguishesStreams(t *testing.T) {
	withServer(t, func(t *testing.T, server *Server, _ redis.UniversalClient) {
		dumps := map[string]bool{}
		for _, id := range []string{"1-1", "1-2"} {
			_, err := server.XAdd("queue", id, []string{"waiter", "A"})
			require.NoError(t, err)
			dumps[server.Dump()] = true
		}
		require.Len(t, dumps, 2)
	})
}
