package faultsim

import (
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/model/trace"
)

// Driver makes the decisions of a run.
type Driver interface {
	// AutoResume reports whether a step resumes without a call of Take.
	AutoResume(*Step) bool
	// ReplyTimeout returns how long a client waits for a lost reply; 0: the connection breaks at once.
	ReplyTimeout(redis.Cmder) time.Duration
	// ReplyDelay returns how long the reply to the last command of a process takes, which was sent at that time. A delay
	// keeps a loop without a sleep from stopping the clock.
	ReplyDelay(p *Process, sent time.Duration) time.Duration
	// Waits reports whether the current call of a process may wait for other processes.
	Waits(*Process) bool
}

// Labels decides how the trace shows values, so that random ones look the same in every run.
type Labels interface {
	// Register is called before Redis executes a command.
	Register(*Process, redis.Cmder)
	// SortKey returns Step.SortKey for a command. Any goroutine can call it at any time.
	SortKey(redis.Cmder) string
	// Argument returns the label of an argument.
	Argument(value string) string
	// Reply returns the label of the reply to a command.
	Reply(cmd redis.Cmder, value string) string
}

// Observer is told what happens in a run.
type Observer interface {
	Recorder
	Monitor
}

// Recorder receives the events of the trace.
type Recorder interface {
	// Record reports an event of a process.
	Record(*Process, trace.Event)
	// RecordEarlier reports an event that happened before now, but after the last event.
	RecordEarlier(at time.Duration, p *Process, e trace.Event)
	// Sends reports that a command reaches Redis. The runtime calls the result when Redis has replied.
	Sends(*Process, trace.Event) (answered func())
	// Executed reports a command with its reply.
	Executed(*Process, trace.Event)
	// ExecutedLate is Executed for a command that its client has given up.
	ExecutedLate(*Process, trace.Event)
	// NameScript reports the name of a script of which earlier events have only the SHA-1.
	NameScript(sha, name string)
	// Endless reports that steps resume without end at one instant. The runtime then ends all processes.
	Endless()
}

// Monitor receives the details that a trace does not show. NoMonitor ignores them.
type Monitor interface {
	// Idle reports that no goroutine runs.
	Idle()
	// Observe is called before each command, and when time has passed in RunClock: keys may have expired.
	Observe()
	// NextExpiry returns when RunClock must call Observe again; 0: at its end.
	NextExpiry() time.Duration
	// Departs reports that a command leaves its yield point.
	Departs(*Process, *Step)
	// AwaitsReply is called before a command is executed. The runtime calls the result if the process receives the
	// reply to the first execution.
	AwaitsReply(*Process) (replied func())
	// CrashesAtStep reports that the fault Crash or CrashAfter is about to be injected.
	CrashesAtStep(*Process, faults.ID)
	// Ended reports that a process has crashed, or that the run has ended it.
	Ended(*Process)
}

// NoMonitor is a Monitor that does nothing.
type NoMonitor struct{}

func (NoMonitor) Idle()                             {}
func (NoMonitor) Observe()                          {}
func (NoMonitor) NextExpiry() time.Duration         { return 0 }
func (NoMonitor) Departs(*Process, *Step)           {}
func (NoMonitor) AwaitsReply(*Process) func()       { return func() {} }
func (NoMonitor) CrashesAtStep(*Process, faults.ID) {}
func (NoMonitor) Ended(*Process)                    {}

// Clock is the time of a runtime.
type Clock interface {
	// Scaled converts a duration of a scenario to this clock.
	Scaled(d time.Duration) time.Duration
	// After is the time at which d has passed, for a run that has come to now.
	After(now, d time.Duration) time.Duration
	// Slack is how much later than its time limit a wait may end.
	Slack() time.Duration
	// Rest is how long sleeping goroutines may need to notice that the runtime has ended.
	Rest() time.Duration
	// Still returns when nothing more happens at this time.
	Still(now func() Activity)
	// Touch reports that something has happened.
	Touch()
}

// Activity is what goes on in a runtime.
type Activity struct {
	Acts  bool // a goroutine holds the run token
	Waits bool // a goroutine at a yield point may resume
	Calls bool // a process is in a call that should return soon
}
