package external

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/commands"
)

func TestEveryCallEnds(t *testing.T) {
	try, lock := "try 1000", "lock 1000 60000"
	for name, test := range map[string]struct {
		at   func(look int64) sight
		want string
	}{
		"between two calls": {func(int64) sight { return sight{progress: 5} }, ""},
		"held back":         {func(int64) sight { return sight{call: &try, progress: 5, heldBack: true} }, ""},
		"many calls":        {func(look int64) sight { return sight{call: new(try), progress: look} }, ""},
		"does not start":    {func(int64) sight { return sight{call: &try, progress: 1} }, `the program has not answered "try" for 30s`},
		"silent":            {func(int64) sight { return sight{call: &try, progress: 5} }, `the program has not answered "try" for 10s`},
		"polls":             {func(look int64) sight { return sight{call: &try, progress: look} }, `the program has not returned from "try" within 30s`},
		"blocked in Redis":  {func(int64) sight { return sight{call: &try, progress: 5, blocked: true} }, `the program has not returned from "try" within 30s`},
		"polls without a pause": {func(look int64) sight {
			return sight{call: &try, progress: look, commands: 1000 * int(look), heldBack: true}
		}, `the program has not returned from "try" after 5000 commands`},
		"ignores its time limit": {func(look int64) sight {
			return sight{call: &lock, progress: look, commands: 1000 * int(look)}
		}, `the program has not returned from "lock" within 1m30s`},
	} {
		w, reason := &watcher{slowness: 1}, ""
		for look := int64(0); look < int64(time.Hour/watchInterval) && reason == ""; look++ {
			reason = w.check(test.at(look))
		}
		require.Equal(t, test.want, reason, name)
	}
}

func TestJavaGetsMoreTime(t *testing.T) {
	w := &watcher{slowness: slownessOf(commands.Java("Lock", "."))}
	silent, reason := sight{call: new("try 1000"), progress: 5}, ""
	for reason == "" {
		reason = w.check(silent)
	}
	require.Equal(t, `the program has not answered "try" for 1m0s`, reason)
	require.EqualValues(t, 1, slownessOf("python3 adapter.py"))
}
