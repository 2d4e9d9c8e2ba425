package contract

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/locks"
	lua "redislocklab/stage3_lua"
)

// meddler is stage 3 with a Lock that polls. It calls meddle after every attempt that fails.
type meddler struct {
	stage3
	pause  time.Duration
	meddle func(ctx context.Context, waited time.Duration)
}

type stage3 = *lua.Lock

func (l meddler) Lock(ctx context.Context, ttl time.Duration) error {
	for start := time.Now(); ; time.Sleep(l.pause) {
		if taken, err := l.TryLock(ctx, ttl); taken || err != nil {
			return err
		}
		l.meddle(ctx, time.Since(start))
	}
}

// changesOfAKey has one command for each kind of change, with the words in which a failure reports it.
var changesOfAKey = []struct {
	command string
	args    []any
	got     string
}{
	{"DEL", nil, "no key"},
	{"SET", []any{"mine", "KEEPTTL"}, "an overwritten value"},
	{"PEXPIRE", []any{5000}, "a changed TTL"},
	{"PERSIST", nil, "a changed TTL"},
}

// meddlingAfter returns a lock whose waiter sends the command for its key once it has waited that long, and then polls on.
func meddlingAfter(wait time.Duration, command string, args []any) locks.Subject {
	return locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
		sent := false
		return meddler{lua.New(client, name), 20 * time.Millisecond, func(ctx context.Context, waited time.Duration) {
			if waited >= wait && !sent {
				sent = true
				client.Do(ctx, append([]any{command, "lock:{" + name + "}"}, args...)...)
			}
		}}
	}}
}

// A waiter may measure its patience in attempts, so only a fast poller gets fewer than its pause allows in a minute.
func TestLongWaitSlowsOnlyAFastPollerDown(t *testing.T) {
	for pause, want := range map[time.Duration]int{
		time.Millisecond: 6300, 10 * time.Millisecond: 6300, 100 * time.Millisecond: 630,
	} {
		attempts := 0
		broken, failure := firstBroken(t, locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
			return meddler{lua.New(client, name), pause, func(context.Context, time.Duration) { attempts++ }}
		}}, "wait: the holder renews")
		require.Empty(t, broken, failure.Transcript)
		require.InEpsilon(t, want, attempts, 0.01, pause)
	}
}

func lastLine(text string) string {
	text = strings.TrimSpace(text)
	return text[strings.LastIndex(text, "\n")+1:]
}

func TestTranscriptEndsWithTheChangeOfAnotherHoldersKey(t *testing.T) {
	const rule = "recovery after a lost reply"
	for _, c := range changesOfAKey {
		broken, failure := firstBroken(t, meddlingAfter(0, c.command, c.args), rule)
		require.Equal(t, rule, broken, c.command)
		require.Equal(t, c.got, failure.Got)
		require.Contains(t, lastLine(failure.Transcript), "A    "+c.command+" lock:{stock}", failure.Transcript)
		require.Contains(t, failure.Source, "recovery.go")
	}
}

func TestWaiterMustNotChangeARenewedKey(t *testing.T) {
	const rule = "wait: the holder renews"
	for _, c := range changesOfAKey {
		for _, wait := range []time.Duration{briefLease, 4 * briefLease, time.Minute} {
			broken, failure := firstBroken(t, meddlingAfter(wait, c.command, c.args), rule)
			require.Equal(t, rule, broken, "%s after %s", c.command, wait)
			require.Equal(t, c.got, failure.Got)
			require.Contains(t, lastLine(failure.Transcript), "A    "+c.command+" lock:{stock}", failure.Transcript)
			require.Contains(t, failure.Transcript, "the other holder renews its lease")
		}
	}
	broken, failure := firstBroken(t, meddlingAfter(briefLease, "GET", nil), rule)
	require.Empty(t, broken, failure)
}
