package intercept

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/bubble"
)

// Two times at one instant become different texts and numbers, and are equal in all other respects.
func TestTimestampsDiffer(t *testing.T) {
	require.NoError(t, bubble.Run(t, func(t *testing.T) {
		began := time.Now()
		first, second := Now(time.Now)(), Now(time.Now)()
		require.Zero(t, second.Sub(first))
		require.Zero(t, time.Since(first))
		for _, change := range []func(time.Time) time.Time{
			func(t time.Time) time.Time { return t },
			func(t time.Time) time.Time { return t.Add(time.Second) },
			func(t time.Time) time.Time { return UTC(t)() },
		} {
			a, b := Timestamp(change(first)), Timestamp(change(second))
			require.Less(t, a.UnixMicro(), b.UnixMicro())
			require.NotEqual(t, a.Format(time.RFC3339Nano), b.Format(time.RFC3339Nano))
			require.Equal(t, a, Timestamp(change(first)), "a time is always the same text")
		}
		require.Equal(t, time.UTC, Timestamp(UTC(first)()).Location())

		time.Sleep(time.Second)
		require.Equal(t, time.Second, Timestamp(Now(time.Now)()).Sub(began), "the clock has moved")
	}))
}
