package docgen

import (
	"crypto/rand"
	"errors"
	"reflect"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/shop"
)

const handoutScript = `local visits = redis.call('GET', KEYS[1])
if visits ~= false and tonumber(visits) >= tonumber(ARGV[1]) then
  return 0
end
return redis.call('INCR', KEYS[1])
`

// The script on the handout and in lesson 3 is the one that TestHandoutOnRedis runs.
func TestHandoutShowsTheTestedScript(t *testing.T) {
	for _, page := range []string{"simulations/docs/handout", "stage3_lua/README"} {
		for _, ending := range []string{".md", chinese} {
			text := strings.ReplaceAll(readDocument(t, page+ending), "\r\n", "\n")
			require.Contains(t, text, "```lua\n"+handoutScript+"```")
		}
	}
}

// shopCall matches a call of the shop's database. Its groups are the method and the arguments.
var shopCall = regexp.MustCompile(`\b(?:db|tx)\.(\w+)\(([^)]*)\)`)

func TestHandoutCallsMethodsOfTheShop(t *testing.T) {
	for _, page := range []string{"handout.md", "handout.zh-CN.md"} {
		calls := shopCall.FindAllStringSubmatch(readDocument(t, "simulations/docs/"+page), -1)
		require.NotEmpty(t, calls, page)
		for _, call := range calls {
			method, found := reflect.TypeFor[shop.GuardedDB]().MethodByName(call[1])
			require.True(t, found, "%s: %s", page, call[0])
			require.Len(t, strings.Split(call[2], ","), method.Type.NumIn(), "%s: %s", page, call[0])
		}
	}
}

func TestHandoutOnRedis(t *testing.T) {
	run := func(t *testing.T, client redis.UniversalClient) {
		defer client.Close()
		handoutKeys(t, client)
		handoutLua(t, client)
		handoutMessages(t, client)
	}
	t.Run("embedded", func(t *testing.T) {
		run(t, redis.NewClient(&redis.Options{Addr: miniredis.RunT(t).Addr()}))
	})
	t.Run("real", func(t *testing.T) {
		testlevel.Long(t)
		server := realredis.StartIfInstalled(t)
		if server == nil {
			t.Skip("needs redis-server")
		}
		run(t, server.Connect())
	})
}

func handoutKeys(t *testing.T, client redis.UniversalClient) {
	ctx, key, value, ttl := t.Context(), "greeting", rand.Text(), time.Hour
	_, err := client.Get(ctx, key).Result()
	require.True(t, errors.Is(err, redis.Nil))
	for _, want := range []bool{true, false} {
		created, err := client.SetNX(ctx, key, value, ttl).Result()
		require.NoError(t, err)
		require.Equal(t, want, created)
	}
	require.Equal(t, value, client.Get(ctx, key).Val())
	left, err := client.PTTL(ctx, key).Result()
	require.NoError(t, err)
	require.InEpsilon(t, ttl.Seconds(), left.Seconds(), 0.5)
	for _, want := range []int64{1, 0} {
		changed, err := client.Do(ctx, "PEXPIRE", key, ttl.Milliseconds()).Int64()
		require.NoError(t, err)
		require.Equal(t, want, changed)
		deleted, err := client.Del(ctx, key).Result()
		require.NoError(t, err)
		require.Equal(t, want, deleted)
	}
	require.Negative(t, client.PTTL(ctx, key).Val())
}

func handoutLua(t *testing.T, client redis.UniversalClient) {
	ctx, key, source := t.Context(), "visits", handoutScript
	script := redis.NewScript(source)
	for _, want := range []int64{1, 2, 0} {
		visits, err := script.Run(ctx, client, []string{key}, 2).Int64()
		require.NoError(t, err)
		require.Equal(t, want, visits)
	}
	for _, noResult := range []string{"return false", "local unused = 1"} {
		require.ErrorIs(t, client.Eval(ctx, noResult, nil).Err(), redis.Nil)
	}
	require.Equal(t, "1000000000", client.Eval(ctx, "return ARGV[1]", nil, time.Second).Val())
	require.Equal(t, int64(1), client.Eval(ctx, "if 0 then return 1 end", nil).Val())
}

func handoutMessages(t *testing.T, client redis.UniversalClient) {
	ctx, channel := t.Context(), "news"
	sub := client.Subscribe(ctx, channel)
	defer sub.Close()
	events := sub.ChannelWithSubscriptions()
	require.IsType(t, &redis.Subscription{}, <-events)
	require.NoError(t, client.Publish(ctx, channel, "").Err())
	require.IsType(t, &redis.Message{}, <-events)
}

// plannedCommand matches a row of the schedule for 90 minutes, whose second column is a command.
var plannedCommand = regexp.MustCompile("(?m)^\\| \\d+-\\d+ \\| (`make [^`]+`) \\| ")

func TestSlidesFollowThePlan(t *testing.T) {
	for _, ending := range []string{".md", chinese} {
		plan := plannedCommand.FindAllStringSubmatch(readDocument(t, "simulations/docs/workshop"+ending), -1)
		require.NotEmpty(t, plan)
		slides := readDocument(t, "simulations/docs/slides"+ending)
		require.Regexp(t, `^---\s+marp: true\s`, slides, "Marp reads the front matter only at the top")
		for _, row := range plan {
			_, rest, found := strings.Cut(slides, row[1])
			require.True(t, found, "slides%s lacks %s, or has it too early", ending, row[1])
			slides = rest
		}
	}
}
