package embedded

import (
	"context"
	"crypto/rand"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/bubble"
)

// busyScript writes, publishes, and returns what it has read.
const busyScript = `
local was = redis.call('GET', KEYS[1])
redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2])
redis.call('RPUSH', KEYS[2], ARGV[1])
local receivers = redis.call('PUBLISH', KEYS[3] .. ':' .. ARGV[1], ARGV[1])
return {was, redis.call('PTTL', KEYS[1]), receivers, redis.call('LRANGE', KEYS[2], 0, -1)}`

// The reply, the data and the messages are the same with the interpreter and with the cache. Each run has
// its own server.
func TestACachedScriptHasTheSameEffect(t *testing.T) {
	results := func(t *testing.T) (results []string) {
		withServer(t, func(t *testing.T, server *Server, client redis.UniversalClient) {
			token := newToken()
			subscription := client.Subscribe(t.Context(), "news:"+token)
			defer subscription.Close()
			_, err := subscription.Receive(t.Context())
			require.NoError(t, err)
			script := redis.NewScript(busyScript)
			for range 3 {
				reply, err := runScript(server, client, script, []string{"lock", "queue", "news"}, token, 1000)
				require.NoError(t, err)
				message, err := subscription.ReceiveMessage(t.Context())
				require.NoError(t, err)
				synctest.Wait()
				result := fmt.Sprint(reply, message.Payload, server.Dump(), server.log.leaseSetsOf("lock"))
				results = append(results, strings.ReplaceAll(result, token, "token"))
				time.Sleep(10 * time.Millisecond)
			}
		})
		return results
	}
	scriptCache.Clear()
	interpreted := results(t)
	require.Equal(t, 3, cachedEffects())
	require.Equal(t, interpreted, results(t))
	require.Equal(t, 3, cachedEffects())
}

func TestACachedScriptIsNotInterpreted(t *testing.T) {
	scriptCache.Clear()
	withServer(t, func(t *testing.T, server *Server, client redis.UniversalClient) {
		reply := func() any {
			reply, err := runScript(server, client, redis.NewScript(`return ARGV[1]`), nil, newToken())
			require.NoError(t, err)
			return reply
		}
		reply()
		scriptCache.Range(func(key, _ any) bool { scriptCache.Store(key, scriptEffect{reply: ":42\r\n"}); return true })
		require.EqualValues(t, 42, reply(), "also with another token")
	})
}

// Explorations of the lab's locks take nearly twice as long if their scripts are interpreted each time.
func TestTheScriptsOfTheLocksCanBeCached(t *testing.T) {
	for _, pattern := range []string{"../../../../stage*/*.lua", "../../../beyond/*/*.lua"} {
		files, err := filepath.Glob(pattern)
		require.NoError(t, err)
		require.NotEmpty(t, files)
		for _, file := range files {
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			require.False(t, looksAtLetters(string(text)), file)
		}
	}
}

// Everything that a script can see is part of the cache key.
func TestTheCacheKeyHasWhatAScriptSees(t *testing.T) {
	const script = `return {redis.call('PTTL', KEYS[1]), redis.call('TYPE', KEYS[1]).ok, redis.call('PUBLISH', 'news', ''), ARGV[1]}`
	scriptCache.Clear()
	withServer(t, func(t *testing.T, server *Server, client redis.UniversalClient) {
		reply := func(arg string) string {
			reply, err := runScript(server, client, redis.NewScript(script), []string{"key"}, arg)
			require.NoError(t, err)
			return fmt.Sprint(reply)
		}
		require.Equal(t, "[-2 none 0 a]", reply("a"))
		require.Equal(t, "[-2 none 0 b]", reply("b"))
		server.Set("key", "value")
		require.Equal(t, "[-1 string 0 a]", reply("a"))
		server.SetTTL("key", time.Second)
		require.Equal(t, "[1000 string 0 a]", reply("a"))
		time.Sleep(time.Millisecond)
		require.Equal(t, "[999 string 0 a]", reply("a"))
		subscription := client.Subscribe(t.Context(), "news")
		defer subscription.Close()
		_, err := subscription.Receive(t.Context())
		require.NoError(t, err)
		require.Equal(t, "[999 string 1 a]", reply("a"))
		pattern := client.PSubscribe(t.Context(), "n*")
		defer pattern.Close()
		_, err = pattern.Receive(t.Context())
		require.NoError(t, err)
		require.Equal(t, "[999 string 2 a]", reply("a"))
		require.Equal(t, 6, cachedEffects(), "with a pattern subscription nothing is cached")
	})
}

// The cache must neither stop the clock nor return the time of another run.
func TestACachedScriptReadsTheTime(t *testing.T) {
	scriptCache.Clear()
	run := func(delay time.Duration) (times []string) {
		withServer(t, func(t *testing.T, server *Server, client redis.UniversalClient) {
			time.Sleep(delay)
			for _, command := range []string{"'TIME'", "'time'", "ARGV[1]"} {
				for range 2 {
					now, err := runScript(server, client, redis.NewScript(`return redis.call(`+command+`)`), nil, "Time")
					require.NoError(t, err)
					times = append(times, fmt.Sprint(now))
				}
			}
		})
		return times
	}
	interpreted := run(0)
	require.Len(t, slices.Compact(slices.Sorted(slices.Values(interpreted))), len(interpreted))
	cached := cachedEffects()
	require.Equal(t, interpreted, run(0))
	require.Equal(t, cached, cachedEffects())
	require.NotEqual(t, interpreted, run(time.Second))
}

func TestNondeterministicScriptsAreNotCached(t *testing.T) {
	for _, script := range []string{
		`return math.random(1000000)`,
		`return redis.call('SRANDMEMBER', 'set')`,
		`return redis.error_reply('no')`,
		`return redis.pcall('NOSUCHCOMMAND')`,
	} {
		t.Run(script, func(t *testing.T) {
			scriptCache.Clear()
			withServer(t, func(t *testing.T, server *Server, client redis.UniversalClient) {
				_, _ = runScript(server, client, redis.NewScript(script), nil)
				require.Zero(t, cachedEffects())
			})
		})
	}
}

// A script that ran from the cache counts as loaded, but only on the server that received it.
func TestACachedScriptIsLoadedOnItsServer(t *testing.T) {
	script := redis.NewScript(`return 'a script that is loaded'`)
	for range 2 {
		withServer(t, func(t *testing.T, server *Server, client redis.UniversalClient) {
			exists := func() bool { return script.Exists(t.Context(), client).Val()[0] }
			require.False(t, exists())
			_, err := runScript(server, client, script, nil)
			require.NoError(t, err)
			require.True(t, exists())
			require.NoError(t, script.EvalSha(t.Context(), client, nil).Err())
			require.NoError(t, client.ScriptFlush(t.Context()).Err())
			require.ErrorContains(t, script.EvalSha(t.Context(), client, nil).Err(), "NOSCRIPT")
		})
	}
}

// Commands that do not use the cache find the scripts that did.
func TestACachedScriptIsLoadedForOtherCommands(t *testing.T) {
	script := redis.NewScript(`return redis.call('GET', KEYS[1])`)
	for name, run := range map[string]func(client redis.UniversalClient, conn *redis.Conn) (any, error){
		"read only": func(client redis.UniversalClient, _ *redis.Conn) (any, error) {
			return script.EvalShaRO(context.Background(), client, []string{"key"}).Result()
		},
		"in a transaction": func(_ redis.UniversalClient, conn *redis.Conn) (any, error) {
			conn.Do(context.Background(), "MULTI")
			queued := script.EvalSha(context.Background(), conn, []string{"key"}).Val()
			replies, err := conn.Do(context.Background(), "EXEC").Slice()
			if err != nil || queued != "QUEUED" {
				return queued, err
			}
			return replies[0], nil
		},
	} {
		t.Run(name, func(t *testing.T) {
			for range 2 {
				withServer(t, func(t *testing.T, server *Server, client redis.UniversalClient) {
					require.NoError(t, server.Set("key", "value"))
					_, err := runScript(server, client, script, []string{"key"})
					require.NoError(t, err)
					conn := client.(*redis.Client).Conn()
					defer conn.Close()
					reply, err := run(client, conn)
					require.NoError(t, err)
					require.Equal(t, "value", reply)
				})
			}
		})
	}
}

// withServer runs a test with a server and a client in a new bubble.
func withServer(t *testing.T, test func(t *testing.T, server *Server, client redis.UniversalClient)) {
	t.Helper()
	require.NoError(t, bubble.Run(t, func(t *testing.T) {
		server := New()
		defer server.Close()
		client := server.Connect()
		defer client.Close()
		test(t, server, client)
	}))
}

// runScript runs a script as a world does: with the cache.
func runScript(server *Server, client redis.UniversalClient, script *redis.Script, keys []string, args ...any) (reply any, err error) {
	err = server.Carry([]redis.Cmder{redis.NewCmd(context.Background(), "evalsha")}, func() error {
		reply, err = script.Run(context.Background(), client, keys, args...).Result()
		return err
	})
	return reply, err
}

// newToken returns a random token. It has a digit, because tokensIn ignores words without one.
func newToken() string { return rand.Text() + "7" }

func cachedEffects() (n int) {
	scriptCache.Range(func(any, any) bool { n++; return true })
	return n
}

// Members with the same score are sorted by their letters.
func TestCachedScriptsRespectTheOrderOfMembers(t *testing.T) {
	const script = `redis.call('ZADD', KEYS[1], 0, ARGV[1], 0, ARGV[2])
return redis.call('ZRANK', KEYS[1], ARGV[1])`
	scriptCache.Clear()
	withServer(t, func(t *testing.T, server *Server, client redis.UniversalClient) {
		for range 20 {
			first, second := newToken(), newToken()
			rank, err := runScript(server, client, redis.NewScript(script), []string{"queue"}, first, second)
			require.NoError(t, err)
			require.Equal(t, first > second, rank == int64(1))
			require.NoError(t, client.Del(t.Context(), "queue").Err())
		}
	})
	require.Equal(t, 2, cachedEffects())
}

func TestAnalyzedScriptsAreLimited(t *testing.T) {
	for n := range 3 * maxAnalyzedScripts {
		text := fmt.Sprint("return ", n)
		require.Same(t, analyze(text), analyze(text))
	}
	cached := 0
	for range analyzedScripts.Range {
		cached++
	}
	require.LessOrEqual(t, cached, maxAnalyzedScripts)
}
