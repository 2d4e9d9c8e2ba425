package contract

import (
	"fmt"
	"regexp"
	"strconv"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/locks"
)

func TestTranscriptShowsEveryValueInOneLine(t *testing.T) {
	for value, want := range map[string]string{
		"held": "held", "锁 1": "锁 1", "": `""`, "a\nb": `"a\nb"`, "\x1b[2J": `"\x1b[2J"`, "\xff\xfe": `"\xff\xfe"`,
	} {
		require.Equal(t, "SET key "+want, describeCommand(redis.NewCmd(t.Context(), "set", "key", value)))
		require.Equal(t, "EVAL ARGV[1] = "+want, describeCommand(redis.NewCmd(t.Context(), "evalsha", "hash", 0, []byte(value))))
		require.Equal(t, want, describeReply(redis.NewStringResult(value, nil), nil))
	}
}

func TestTranscriptShowsTimesInWholeMilliseconds(t *testing.T) {
	for at := time.Duration(0); at < time.Minute; at += 7001 * time.Microsecond {
		require.Regexp(t, wholeMilliseconds, (&transcript{latest: at}).format("A", ""))
	}
}

var wholeMilliseconds = regexp.MustCompile(`^ *\d+(\.\d{1,3})?s A`)

func TestTranscriptSaysWhatHasNotReturned(t *testing.T) {
	lines, lock := new(transcript), call{"B", "Lock", "10s"}
	lines.recordCall(lock)
	require.Equal(t, "no result: B is still waiting in Lock", lines.stillWaiting())
	lines.recordResult(lock, nil)
	require.Equal(t, "no result before the time was up", lines.stillWaiting())
}

func TestTranscriptTakesNoChinesePhraseForAToken(t *testing.T) {
	const phrase = "Redis 已执行 SET，但响应卡在网络中"
	lines := &transcript{name: shownName, start: time.Now()}
	lines.add("A", line{text: phrase + " N5XW4ZLPNZSW63TFN5XGK33OMU"})
	require.Contains(t, lines.String(), phrase+" <token1>")
}

func TestMessageNamesATokenAsTheTranscriptDoes(t *testing.T) {
	const earlier, random = "N5XW4ZLPNZSW63TFN5XGK33OMU", "OR3W65DXN52HO33UO5XXI53POQ"
	for value, want := range map[string]string{
		earlier: "<token1>", random: "<token2>", "host:" + random: "host:<token2>", "1001": "1001", "a\n\xff": `"a\n\xff"`,
	} {
		lines := &transcript{name: shownName, start: time.Now()}
		lines.add("A", line{text: "SET key " + earlier})
		lines.add("B", line{text: "SET key " + describeValue(value)})
		require.Equal(t, want, lines.show(value))
		require.Contains(t, lines.String(), "B    SET key "+want+"\n")
	}
}

func TestTranscriptFindsCommonMistakes(t *testing.T) {
	ctx, wrapped := t.Context(), fmt.Errorf("lock: %v", redis.Nil)
	for _, c := range []struct {
		command []any
		result  error
		want    cause.Cause
	}{
		{[]any{"get", "key"}, nil, ""},
		{[]any{"get", "key"}, wrapped, cause.ReturnsNil},
		{[]any{"set", "key", "held"}, fmt.Errorf("lock: %w", &strconv.NumError{Num: "OK", Err: strconv.ErrSyntax}), cause.ParsesOK},
		{[]any{"get", "key"}, &strconv.NumError{Num: "held", Err: strconv.ErrSyntax}, ""},
		{[]any{"eval", "local a", 0}, wrapped, cause.ScriptReturnsNil},
		{[]any{"eval", "local a", 0, time.Second}, wrapped, cause.SendsDuration},
	} {
		locks.WithRedis(func(connect func() redis.UniversalClient) {
			client, lines := connect(), new(transcript)
			lines.recordCommands("A", client)
			client.Do(ctx, c.command...)
			lines.recordResult(call{"A", "Unlock", ""}, c.result)
			require.Equal(t, c.want, lines.cause(), "%v", c.command)
		})
	}
}

func TestTranscriptShowsTheSpecialRepliesOfTTL(t *testing.T) {
	locks.WithRedis(func(connect func() redis.UniversalClient) {
		ctx, client := t.Context(), connect()
		client.Set(ctx, "for ever", 1, 0)
		for key, want := range map[string]string{"missing": "-2", "for ever": "-1"} {
			require.Equal(t, want, describeReply(client.PTTL(ctx, key), nil))
			require.Equal(t, want, describeReply(client.TTL(ctx, key), nil))
		}
	})
	require.Equal(t, "1.5s", describeReply(redis.NewDurationResult(1500*time.Millisecond, nil), nil))
}
