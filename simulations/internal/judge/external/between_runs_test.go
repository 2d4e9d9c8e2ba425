package external

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCommandsForLocksOfEarlierRuns(t *testing.T) {
	var locks heldLocks
	isLeftOver := func(command ...string) bool { return locks.isLeftOver(&request{commands: [][]string{command}}) }
	renews := func(name string) bool { return isLeftOver("pexpire", "lock:{"+name+"}", "1000") }
	for _, name := range []string{"order", "a-order"} {
		locks.beginRun(name)
		require.False(t, renews(name), "%s: the name contains that of an earlier lock", name)
		locks.setAcquired()
		locks.endRun()
	}
	locks.beginRun("b-order")
	require.True(t, renews("order"))
	require.True(t, renews("a-order"))
	require.False(t, renews("b-order"))
	require.False(t, isLeftOver("incr", "orders:fence"))
	require.False(t, isLeftOver("script", "load", "-- in this order"))
	require.False(t, isLeftOver("eval", "-- in this order", "0"))

	locks.beginRun("order")
	require.False(t, renews("order"))
	require.True(t, renews("a-order"), "the earlier name contains the current one")
}

func TestProcessWithWatchdogGetsNoLockOfTheSameName(t *testing.T) {
	renewing, other := newProcess(), newProcess()
	renewing.locks.beginRun("order")
	renewing.locks.setAcquired()
	renewing.locks.setRenewed()
	renewing.locks.endRun()
	acquireFor := func(name string) *process {
		return (&Program{idle: map[int][]*process{0: {other, renewing}}}).acquireFor(0, name)
	}
	require.Same(t, renewing, acquireFor("invoice"))
	require.Same(t, other, acquireFor("order"))
	require.True(t, renewing.isKilled())
}

func TestScriptsThatAProgramLoadsOnce(t *testing.T) {
	const text, sha = "return 1", "e0e1f9fabfc9d4800c877a703b823ac0578ff8db"
	load, run := []string{"SCRIPT", "LOAD", text}, []string{"EVALSHA", sha, "0"}
	for _, test := range []struct{ sent, want [][]string }{
		{[][]string{load, run, run}, [][]string{load, {"eval", text, "0"}, {"eval", text, "0"}}},
		{[][]string{run, load, run}, [][]string{run, load, run}}, // it reacts to NOSCRIPT in each run
	} {
		var all scripts
		for i, command := range test.sent {
			r := &request{commands: [][]string{command}}
			all.insertTexts(r)
			require.Equal(t, test.want[i], r.commands[0])
		}
	}
}
