package external

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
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
		clock := ownClock{now: now}
		for _, at := range []time.Time{now, now.Add(time.Second)} {
			clock.observe(&request{commands: [][]string{{"set", "key", fmt.Sprint(test.argument(at))}}})
		}
		require.Equal(t, test.want, clock.isRead(), name)
	}
}
