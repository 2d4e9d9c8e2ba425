package external

import (
	"net"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/locks"
)

// The program is killed while one of its connections waits for the next call, and others wait for replies.
func TestKilledProcessLeavesNoGoroutine(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	p := newProcess()
	p.listener = listener
	go p.accept()
	p.inRun.Store(true)
	p.inCall.Store(true)
	for _, command := range []string{
		"*3\r\n$5\r\nBLPOP\r\n$9\r\nlab:calls\r\n$1\r\n0\r\n", "*2\r\n$3\r\nGET\r\n$1\r\na\r\n", "*2\r\n$3\r\nGET\r\n$1\r\nb\r\n",
	} {
		conn, err := net.Dial("tcp", listener.Addr().String())
		require.NoError(t, err)
		defer conn.Close()
		_, err = conn.Write([]byte(command))
		require.NoError(t, err)
	}
	<-p.requests // the lab does not answer this one
	require.Positive(t, connections())
	p.kill()
	require.Eventually(t, func() bool { return connections() == 0 }, time.Minute, 10*time.Millisecond)
}

// connections returns how many connections are served.
func connections() int {
	stacks := make([]byte, 1<<20)
	return strings.Count(string(stacks[:runtime.Stack(stacks, true)]), "external.(*connection).serve(")
}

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

func TestLockerHasTheMethodsThatTheProgramOffers(t *testing.T) {
	for n := range 8 {
		answer := "ok"
		for i, call := range []string{"lock", "token", "lost"} {
			if n&(1<<i) != 0 {
				answer += " " + call
			}
		}
		lock := offersOf(answer).locker(new(holder))
		_, waits := lock.(locks.Waiter)
		_, fences := lock.(locks.Fencer)
		_, notifies := lock.(locks.LossNotifier)
		require.Equal(t, []bool{strings.Contains(answer, "lock"), strings.Contains(answer, "token"), strings.Contains(answer, "lost")},
			[]bool{waits, fences, notifies}, answer)
	}
}

func TestAlwaysWaits(t *testing.T) {
	for name, test := range map[string]struct {
		durations []time.Duration // of the calls
		want      bool
	}{
		"fast":            {[]time.Duration{time.Millisecond}, false},
		"slow at first":   {[]time.Duration{3 * time.Second, time.Millisecond}, false},
		"slow each time":  {[]time.Duration{2 * time.Second, 2 * time.Second, 2 * time.Second}, true},
		"does not return": {[]time.Duration{time.Minute}, true},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				defer time.Sleep(time.Hour) // until the last call has returned
				calls := 0
				require.Equal(t, test.want, alwaysWaits(callPatience, func() {
					calls++
					time.Sleep(test.durations[calls-1])
				}))
			})
		})
	}
}

func TestABusyMachineIsNotASleep(t *testing.T) {
	const ms = time.Millisecond
	require.True(t, sleeps(100*ms, 2*ms))
	require.True(t, sleeps(700*ms, 100*ms), "it sleeps on a busy machine")
	require.False(t, sleeps(20*ms, ms))
	require.False(t, sleeps(400*ms, 100*ms), "all calls are slow")
}
