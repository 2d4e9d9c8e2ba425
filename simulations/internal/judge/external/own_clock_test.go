package external

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/resp"
)

func TestTimestampsShowTheOwnClock(t *testing.T) {
	now := time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	for name, test := range map[string]struct {
		argument func(time.Time) any
		want     bool
	}{
		"seconds":             {func(t time.Time) any { return t.Unix() }, true},
		"with a fraction":     {func(t time.Time) any { return fmt.Sprint(t.Unix(), ".25") }, true},
		"the end of a lease":  {func(t time.Time) any { return t.Add(time.Minute).UnixMilli() }, true},
		"in a token":          {func(t time.Time) any { return fmt.Sprint("host-17:", t.UnixNano()) }, true},
		"a date":              {func(t time.Time) any { return t.Format(time.RFC3339) }, true},
		"the program's start": {func(time.Time) any { return now.Unix() }, false},
		"another number":      {func(t time.Time) any { return t.Unix() + 1e6 }, false},
		"an address":          {func(t time.Time) any { return fmt.Sprint("192.168.100.", t.Second()) }, false},
	} {
		clock := ownClock{start: now, now: now}
		for _, at := range []time.Time{now, now.Add(time.Second)} {
			clock.observe("set", fmt.Sprint(test.argument(at)), unchanged)
		}
		require.Equal(t, test.want, clock.use().read, name)
	}
}

func TestProcessReadsItsOwnTimestampsAsItSentThem(t *testing.T) {
	now := time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	bulkString := func(text string) any { return resp.Encoded(fmt.Sprintf("$%d\r\n%s\r\n", len(text), text)) }
	for sent, want := range map[string][2]string{ // a week ago, and in the simulation
		"1772366400":                 {"1771761600", "1000000000"},
		"a:1772366400123:b":          {"a:1771761600123:b", "a:1000000000000:b"},
		"1772366400123456":           {"1771761600123456", "1772366400123456"},
		"1772366400.25":              {"1771761600.25", "1772366400.250000"},
		"2026-03-01T12:00:00.123Z":   {"2026-02-22T12:00:00.123Z", "2000-01-01T00:00:00Z"},
		"2026-03-01 12:00:00.123456": {"2026-02-22 12:00:00.123456", "2026-03-01 12:00:00.123456"},
		"9876543210":                 {"9876543210", "9876543210"},
	} {
		for i, shift := range []shift{weekAgo, reproducible} {
			var shifted shiftedClock
			shifted.set(shift)
			stored := shifted.toServer([][]string{{"set", "key", sent}}, &ownClock{start: now, now: now})[0][2]
			require.Equal(t, want[i], stored)
			replies := []any{bulkString(stored)}
			shifted.toProgram(replies)
			require.Equal(t, bulkString(sent), replies[0])
		}
	}
}
