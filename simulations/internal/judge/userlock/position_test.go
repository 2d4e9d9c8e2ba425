package userlock

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/childreport"
	"redislocklab/simulations/internal/model/cause"
)

// stack returns a goroutine as the runtime prints it. The calls are methods of the lock, the innermost first, or "client".
// Bubble 0 means that it is in none.
func stack(bubble int, state string, calls ...string) string {
	if bubble != 0 {
		state += fmt.Sprint(", synctest bubble ", bubble)
	}
	text := "goroutine 7 [" + state + "]:\n"
	for _, call := range calls {
		if call == "client" {
			text += "github.com/redis/go-redis/v9.(*Client).Process()\n\tredis/redis.go:1 +0x1\n"
		} else {
			text += "lock.(*Lock)." + call + "()\n\tlock/lock.go:1 +0x1\n"
		}
	}
	return text
}

// A dump can catch a loop at any point, and lists the goroutines in any order. The explanation must depend on neither.
func TestHangIsExplainedAtAnyMoment(t *testing.T) {
	const blocked, start = "select (durable)", "startWatchdog.func1"
	idleWatchdog, leftBehind := stack(10, blocked, "renew", start), stack(9, blocked, "client", "old", start)
	watchdog := []string{stack(10, "running", "renew", start), stack(10, "runnable", "key", "renew", start), stack(10, blocked, "client", "renew", start)}
	for name, c := range map[string]struct {
		moments      []string
		other        string
		at, watchdog string
	}{
		"Unlock waits":                 {append(watchdog, idleWatchdog), stack(10, "chan receive (durable)", "stop", "Unlock"), "stop", "renew"},
		"Unlock has a group":           {append(watchdog, idleWatchdog), stack(10, "sync.WaitGroup.Wait (durable)", "stop", "Unlock"), "stop", "renew"},
		"the watchdog loops":           {watchdog, stack(10, blocked, "Lock"), "renew", ""},
		"an Unlock of old":             {watchdog, stack(9, blocked, "stop", "Unlock"), "renew", ""},
		"Unlock sends forever":         {[]string{stack(10, blocked, "client", "release", "Unlock")}, idleWatchdog, "Unlock", ""},
		"another watchdog":             {watchdog, stack(10, blocked, "idle", start) + "\n" + stack(10, blocked, "stop", "Unlock"), "stop", "renew"},
		"a group of old":               {watchdog, stack(9, "sync.WaitGroup.Wait (durable)", "stop", "Unlock"), "renew", ""},
		"stop loops":                   {[]string{stack(10, "running", "stop", "Unlock"), stack(10, "running", "key", "stop", "Unlock")}, idleWatchdog, "stop", ""},
		"Lock loops next to an Unlock": {[]string{stack(10, "running", "TryLock", "Lock")}, idleWatchdog + "\n" + stack(10, blocked, "stop", "Unlock"), "Lock", ""},
		"Lock loops":                   {[]string{stack(10, "running", "TryLock", "Lock"), stack(10, blocked, "client", "TryLock", "Lock")}, idleWatchdog, "Lock", ""},
	} {
		for _, moment := range c.moments {
			for _, order := range [][]string{{leftBehind, c.other, moment}, {moment, c.other, leftBehind}} {
				p := new(executable)
				p.Homes = []string{"lock"}
				e := p.explainFatal(childreport.Ending{Kind: childreport.Stuck, Stacks: strings.Join(order, "\n")})
				const place = "lock/lock.go:1, in "
				require.Equal(t, place+c.at, e.At, name)
				require.Equal(t, c.watchdog, strings.TrimPrefix(e.Watchdog, place), name)
			}
		}
	}
}

// While a goroutine helps the garbage collector, a dump shows it without its bubble, and sometimes as waiting.
func TestHangIsExplainedDuringGarbageCollection(t *testing.T) {
	const blocked, start, place = "select (durable)", "startWatchdog.func1", "lock/lock.go:1, in "
	bystanders := []string{
		stack(9, blocked, "oldStop", "Unlock"), // left over from an earlier run
		stack(9, blocked, "client", "old", start),
		stack(0, "select", "client", "janitor"), // never was in a bubble
		stack(10, "synctest.Run (durable)"),     // the judge, in the current run
	}
	for name, c := range map[string]struct {
		loop         []string // the calls of the goroutine that helps
		other        string
		at, watchdog string
	}{
		"Unlock waits":           {[]string{"renew", start}, stack(10, blocked, "stop", "Unlock"), "stop", "renew"},
		"Unlock needs the mutex": {[]string{"renew", start}, stack(10, "sync.Mutex.Lock", "stop", "Unlock"), "stop", "renew"},
		"the watchdog is alone":  {[]string{"renew", start}, "", "renew", ""},
		"stop loops":             {[]string{"stop", "Unlock"}, stack(10, blocked, "renew", start), "stop", ""},
		"Lock loops":             {[]string{"TryLock", "Lock"}, stack(10, blocked, "renew", start), "Lock", ""},
	} {
		for _, state := range []string{"runnable", "semacquire", "GC assist marking", "GC assist wait"} {
			t.Run(name+"/"+state, func(t *testing.T) {
				p := new(executable)
				p.Homes = []string{"lock"}
				dump := append([]string{stack(0, state, c.loop...), c.other}, bystanders...)
				for range 2 {
					e := p.explainFatal(childreport.Ending{Kind: childreport.Stuck, Stacks: strings.Join(dump, "\n")})
					require.Equal(t, cause.Stuck, e.Cause)
					require.Equal(t, place+c.at, e.At)
					require.Equal(t, c.watchdog, strings.TrimPrefix(e.Watchdog, place))
					slices.Reverse(dump)
				}
			})
		}
	}
}
