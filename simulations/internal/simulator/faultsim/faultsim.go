// Package faultsim is the runtime: it runs processes one step at a time, injects faults into their Redis commands, and
// reports what happens. It knows nothing about locks. A Driver decides who runs, an Observer receives the events, and a
// Clock keeps the time (interfaces.go). Packages world and appcheck provide them.
//
// # Scheduling
//
// The goroutines of a process stop at yield points: before a command is sent, after its reply, and wherever they call
// Yield or YieldStep. The runtime waits until every goroutine is blocked. Then it gives the run token to one goroutine
// that may resume, and waits again. A goroutine holds the token until it yields, or returns to the code under test. The
// clock moves only when no goroutine may resume. So the same decisions always lead to the same run.
//
// # Where to start
//
// Read hook.go first: it takes one command to Redis and back. Then scheduler.go and run_token.go (who runs), process.go,
// take.go (one chosen step), faults.go, delays.go, late_request.go, resent_and_unsent.go, watch.go and end.go.
package faultsim

import (
	"context"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"
)

// MaxProcesses is how many processes a run can have.
const MaxProcesses = 4

// Config describes a run.
type Config struct {
	Clock    Clock
	Start    time.Time
	Driver   Driver
	Observer Observer
	Labels   Labels

	// KeepHistory records what each process has sent and received, for Process.History.
	KeepHistory bool

	// RecordUnsent adds an event for each command that is not sent, because its context has ended.
	RecordUnsent bool

	// FreezeCrashed blocks each goroutine of a crashed process at its next yield point, until Close.
	// Otherwise they exit, and the context of the process ends at the crash.
	FreezeCrashed bool

	// ResendIsStep makes the second attempt after the fault Resend a step. Otherwise it follows at once.
	ResendIsStep bool

	// Rank, if set, orders the steps that look the same and arrive together, the highest first. The goroutine of the
	// step calls it.
	Rank func(*Step) []uint64

	// Caller, if set, is called by each goroutine that sends a command with a client of the owner. It returns the
	// process whose step the command is.
	Caller func(ctx context.Context, owner *Process) *Process
}

// Runtime is one run.
type Runtime struct {
	Config
	Processes []*Process

	FaultStep     int  // the step of a call at which its planned fault is injected, from 1
	FaultInjected bool // whether a call had so many steps

	servers []*server
	late    []*roundTrip // requests that are still on their way, oldest first

	mu      sync.Mutex
	pending []*Step       // goroutines at yield points, in order of arrival
	unsent  []unsent      // not yet in the trace
	running *RunToken     // of the goroutine that runs; nil: none
	arrived chan struct{} // has a value if a goroutine has reached a yield point
	closed  chan struct{}
	resumes int // how many steps were resumed

	interactions   atomic.Int32      // see Interactions
	goroutineEnded atomic.Bool       // see GoroutineEnded
	scriptNames    map[string]string // by SHA-1
}

// Redis is what the runtime needs of a server.
type Redis interface {
	// Connect returns a new client for one process. The client must not retry by itself.
	Connect() redis.UniversalClient
	// Heard are the messages that the subscriptions of such a client have received, in order.
	Heard(client redis.UniversalClient) []string
	// Carry executes a command, or a pipeline, by calling send.
	Carry(cmds []redis.Cmder, send func() error) error
	// Told counts commands with which one client can reach another, or learn of it, without any key.
	Told() int
	Close()
}

type server struct {
	Redis
	name string
}

// ServerName returns the name of one of n servers in a trace; "" if it is the only one.
func ServerName(index, n int) string {
	if n == 1 {
		return ""
	}
	return strconv.Itoa(index + 1)
}

// writes returns how often the keys have been written; 0 for a real server, which does not tell.
func (n *server) writes(keys []string) int {
	if counter, ok := n.Redis.(interface{ Writes(keys ...string) int }); ok {
		return counter.Writes(keys...)
	}
	return 0
}

// New returns a run without processes. Close it.
func New(config Config, servers ...Redis) *Runtime {
	rt := &Runtime{Config: config, arrived: make(chan struct{}, 1), closed: make(chan struct{}), scriptNames: map[string]string{}}
	for i, s := range servers {
		rt.servers = append(rt.servers, &server{s, ServerName(i, len(servers))})
	}
	return rt
}

// Now is the time since the run began.
func (rt *Runtime) Now() time.Duration { return time.Since(rt.Start) }
