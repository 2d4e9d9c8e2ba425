package contract

import (
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"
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
