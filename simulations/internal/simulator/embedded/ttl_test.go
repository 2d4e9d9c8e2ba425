package embedded

import (
	"context"
	"math"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"
)

// ttlCommands has every form in which miniredis takes a TTL, with the unit of N. The key is called "ex" and has the value
// "px", so that neither may be mistaken for an option. A command that begins with H sets the TTL of the field "px".
var ttlCommands = map[string]time.Duration{
	"SET ex px EX N": time.Second, "set ex px xx px N get": time.Millisecond,
	"SETEX ex N px": time.Second, "PSETEX ex N px": time.Millisecond,
	"GETEX ex EX N": time.Second, "GETEX ex PX N": time.Millisecond,
	"EXPIRE ex N": time.Second, "PEXPIRE ex N NX": time.Millisecond,
	"RESTORE ex N px REPLACE": time.Millisecond, "HEXPIRE ex N FIELDS 1 px": time.Second,
	"HSETEX ex EX N FIELDS 1 px 1": time.Second, "HSETEX ex FXX PX N FIELDS 1 px 1": time.Millisecond,

	// T is the Unix time at which N units will have passed.
	"SET ex px EXAT T": time.Second, "GETEX ex PXAT T": time.Millisecond,
	"EXPIREAT ex T": time.Second, "PEXPIREAT ex T": time.Millisecond,
	"RESTORE ex T px REPLACE ABSTTL": time.Millisecond, "HSETEX ex EXAT T FIELDS 1 px 1": time.Second,
}

// sender sends a command to Redis by one of several routes.
type sender func(ctx context.Context, client redis.UniversalClient, command []any) error

var senders = map[string]sender{
	"directly": func(ctx context.Context, client redis.UniversalClient, command []any) error {
		return client.Do(ctx, command...).Err()
	},
	"in a script": func(ctx context.Context, client redis.UniversalClient, command []any) error {
		return client.Eval(ctx, "return redis.call(unpack(ARGV))", nil, command...).Err()
	},
	"in a transaction": func(ctx context.Context, client redis.UniversalClient, command []any) error {
		_, err := client.TxPipelined(ctx, func(tx redis.Pipeliner) error { return tx.Do(ctx, command...).Err() })
		return err
	},
}

// setTTL creates the key without a TTL, sends one of ttlCommands with N = n, and returns the resulting TTL.
func setTTL(ctx context.Context, s *Server, send sender, form string, n int64) (time.Duration, error) {
	client := s.Connect()
	defer client.Close()
	s.FlushAll()
	isHash := strings.HasPrefix(form, "H")
	if isHash {
		s.HSet("ex", "px", "1")
	} else {
		_ = s.Set("ex", "px")
	}
	var command []any
	for word := range strings.FieldsSeq(form) {
		switch word {
		case "N":
			word = strconv.FormatInt(n, 10)
		case "T":
			word = strconv.FormatInt(time.Now().UnixNano()/int64(ttlCommands[form])+n, 10)
		}
		command = append(command, word)
	}
	s.singleCommand.Store(true) // scripts use the cache
	err := send(ctx, client, command)
	if isHash {
		return s.HTTL("ex", "px"), err
	}
	return s.TTL("ex"), err
}

func forEachSender(t *testing.T, test func(t *testing.T, s *Server, send sender)) {
	for name, send := range senders {
		t.Run(name, func(t *testing.T) {
			InBubble(t, func(t *testing.T, _ func() redis.UniversalClient) {
				s := New()
				defer s.Close()
				test(t, s, send)
			})
		})
	}
}

func TestHugeTTLIsCapped(t *testing.T) {
	forEachSender(t, func(t *testing.T, s *Server, send sender) {
		for form, unit := range ttlCommands {
			longest, largestDuration := int64(maxTTL/unit), int64(math.MaxInt64/unit)
			// The last value occurs twice, so that a script's effect also comes from the cache.
			for _, n := range []int64{10, longest, longest + 1, largestDuration, largestDuration + 1, 2*largestDuration + 5, 1e15, 1e15} {
				ttl, err := setTTL(t.Context(), s, send, form, n)
				require.NoError(t, err, "%s with %d", form, n)
				require.Equal(t, time.Duration(min(n, longest))*unit, ttl, "%s with %d", form, n)
			}
		}
	})
}

func TestHugeNegativeTTLDeletesTheKey(t *testing.T) {
	forEachSender(t, func(t *testing.T, s *Server, send sender) {
		for _, form := range []string{"EXPIRE ex N", "PEXPIRE ex N NX", "EXPIREAT ex T"} {
			_, err := setTTL(t.Context(), s, send, form, int64(math.MinInt64/ttlCommands[form])-1)
			require.NoError(t, err, form)
			require.False(t, s.Exists("ex"), form)
		}
	})
}

// Redis rejects a TTL if the Unix time of the expiry, in milliseconds, does not fit into 64 bits.
func TestTTLThatRedisRejectsIsAnError(t *testing.T) {
	forEachSender(t, func(t *testing.T, s *Server, send sender) {
		for form, unit := range ttlCommands {
			if unit == time.Millisecond && strings.Contains(form, " T") { // every such time fits
				continue
			}
			largest := (math.MaxInt64 - time.Now().UnixMilli()) / unit.Milliseconds()
			_, err := setTTL(t.Context(), s, send, form, largest)
			require.NoError(t, err, form)
			ttl, err := setTTL(t.Context(), s, send, form, largest+1)
			require.Error(t, err, form)
			require.Zero(t, ttl, form)
		}
	})
}

func TestOnlyTheTTLIsCapped(t *testing.T) {
	const huge = "1000000000000000"
	for _, text := range []string{"SET ex " + huge, "HSETEX key FIELDS 1 ex " + huge, "HSET key ex " + huge, "SET key value EX", "EXPIRE", "RESTORE key"} {
		command := strings.Fields(text)
		capTTL(command[0], command[1:])
		require.Equal(t, text, strings.Join(command, " "))
	}
}
