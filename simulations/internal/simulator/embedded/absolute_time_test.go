//go:build unix

package embedded_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/support/testlevel"
)

// absoluteCommands has the commands that take a Unix time, in seconds (S) or milliseconds (MS). DUMP is a serialized value.
var absoluteCommands = []string{
	"SET key new PXAT MS", "SET key new EXAT S", "set key new nx pxat MS", "SET key new XX EXAT S",
	"SET key new PXAT MS GET", "SET key new NX GET PXAT MS", "SET key new XX GET PXAT MS", "SET key new PXAT MS WRONG",
	"GETEX key PXAT MS", "GETEX key EXAT S",
	"EXPIREAT key S", "PEXPIREAT key MS", "PEXPIREAT key MS NX", "PEXPIREAT key MS GT", "EXPIREAT key S LT",
	"RESTORE key MS DUMP ABSTTL", "RESTORE key MS DUMP REPLACE ABSTTL",
}

var routes = map[string]func(*testing.T, redis.UniversalClient, []any) *redis.Cmd{
	"directly": func(t *testing.T, client redis.UniversalClient, command []any) *redis.Cmd {
		return client.Do(t.Context(), command...)
	},
	"in a script": func(t *testing.T, client redis.UniversalClient, command []any) *redis.Cmd {
		return client.Eval(t.Context(), "return redis.call(unpack(ARGV))", nil, command...)
	},
	"in a transaction": func(t *testing.T, client redis.UniversalClient, command []any) (cmd *redis.Cmd) {
		_, _ = client.TxPipelined(t.Context(), func(tx redis.Pipeliner) error { cmd = tx.Do(t.Context(), command...); return nil })
		return cmd
	},
}

// effectOf sends a command whose time is offset from now, after the setup. It describes the reply, the key, and whether
// the next key of that name inherits a TTL. A real Redis keeps a key during the millisecond of its expiry, which settle
// must outlast.
func effectOf(t *testing.T, client redis.UniversalClient, setup, route, form string, offset, settle time.Duration) string {
	ctx := t.Context()
	client.FlushAll(ctx)
	client.Set(ctx, "source", "new", 0)
	at := time.Now().Add(offset)
	values := map[string]any{"S": at.Unix(), "MS": at.UnixMilli(), "DUMP": client.Dump(ctx, "source").Val()}
	parse := func(text string) (command []any) {
		for word := range strings.FieldsSeq(text) {
			if value, found := values[word]; found {
				command = append(command, value)
			} else {
				command = append(command, word)
			}
		}
		return command
	}
	require.NoError(t, client.Do(ctx, parse(setup)...).Err())
	reply := routes[route](t, client, parse(form))
	time.Sleep(settle)
	ttl := func() string {
		left := client.PTTL(ctx, "key").Val()
		return fmt.Sprint(left == -1, " ", left.Round(time.Hour))
	}
	effect := fmt.Sprintln(reply.Val(), reply.Err() == nil, reply.Err() == redis.Nil, client.Get(ctx, "key").Val(), ttl())
	client.SetNX(ctx, "key", "next", 0)
	return effect + ttl()
}

// effects returns effectOf for every command, route and earlier state of the key.
func effects(t *testing.T, client redis.UniversalClient, offset, settle time.Duration) map[string]string {
	all := map[string]string{}
	for _, setup := range []string{"DEL key", "SET key old", "SET key old EX 7200"} {
		for route := range routes {
			for _, form := range absoluteCommands {
				all[setup+"; "+form+" "+route] = effectOf(t, client, setup, route, form, offset, settle)
			}
		}
	}
	return all
}

// embeddedEffects is effects at a full second, so that the present is exact in both units.
func embeddedEffects(t *testing.T, offset time.Duration) (all map[string]string) {
	embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		client := connect()
		all = effects(t, client, offset, 0)
	})
	return all
}

func TestAbsoluteTimesAreThoseOfRedis(t *testing.T) {
	testlevel.Long(t)
	client := realredis.Start(t).Client()
	defer client.Close()
	for _, offset := range []time.Duration{-time.Hour, 0, time.Hour} {
		require.Equal(t, effects(t, client, offset, 2*time.Millisecond), embeddedEffects(t, offset), offset)
	}
}

func TestKeyWhoseTimeHasComeIsGone(t *testing.T) {
	for _, offset := range []time.Duration{-time.Hour, 0} {
		embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
			for route := range routes {
				client := connect()
				for _, form := range []string{"SET key new PXAT MS", "GETEX key EXAT S", "PEXPIREAT key MS", "RESTORE key MS DUMP REPLACE ABSTTL"} {
					effect := effectOf(t, client, "SET key old", route, form, offset, 0)
					require.Contains(t, effect, " true false  false 0s\ntrue 0s", "%s %s", form, route)
				}
			}
		})
	}
}

// A program in another language can be paused between a queued command and its EXEC.
func TestAbsoluteTimePassesInATransaction(t *testing.T) {
	embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		ctx, conn := t.Context(), connect().(*redis.Client).Conn()
		defer conn.Close()
		for pause, want := range map[time.Duration]time.Duration{time.Second: time.Second, 2 * time.Second: -2} {
			conn.Do(ctx, "MULTI")
			conn.Do(ctx, "SET", "key", "new", "PXAT", time.Now().Add(2*time.Second).UnixMilli())
			time.Sleep(pause)
			require.NoError(t, conn.Do(ctx, "EXEC").Err())
			require.Equal(t, want, conn.PTTL(ctx, "key").Val())
		}
	})
}

// Redis 7.0 lacks HSETEX, so there is nothing to compare it with.
func TestFieldWhoseTimeHasComeExpires(t *testing.T) {
	embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		client := connect()
		for route, send := range routes {
			require.NoError(t, send(t, client, []any{"HSETEX", "key", "PXAT", time.Now().UnixMilli(), "FIELDS", 1, "field", 1}).Err())
			time.Sleep(time.Millisecond)
			require.False(t, client.HExists(t.Context(), "key", "field").Val(), route)
		}
	})
}
