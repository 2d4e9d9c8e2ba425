package locktest

import (
	"cmp"
	"time"

	"redislocklab/simulations/internal/appcheck"
	"redislocklab/simulations/internal/faults"
)

// Option changes what Explore tries.
type Option struct{ apply func(*settings) }

type settings struct {
	appcheck.Bounds
	schedule string
}

// defaultSettings gives the required runs more work than the optional ones, which would only make a passing test slow.
func defaultSettings() settings {
	s := settings{Bounds: appcheck.DefaultBounds()}
	s.MaxSteps, s.EnoughSteps = 1_500_000, 300_000
	s.AddsRandomRuns, s.RepeatsSmallSearch = true, true
	return s
}

// Expiries sets how often in a run processes are paused: n times until a TTL or the deadline of a context ends, and n
// times until another process wakes up. The default is 1. With 0, time passes only while every process sleeps or
// waits, so a short sleep can hide a bug; prefer MaxPause.
func Expiries(n int) Option { return Option{func(s *settings) { s.Expiries, s.Delays = n, n }} }

// MaxPause sets how long a process can be paused at one step. MaxPause(time.Second) means that processes are slow, but
// that no lease of ten seconds ends. A pause of the whole length d is tried, too, for code that reads the clock;
// it needs an expiry and a preemption. Without MaxPause, a pause is shorter than a second, or outlasts a TTL or a deadline.
func MaxPause(d time.Duration) Option {
	return Option{func(s *settings) { s.MaxPause, s.WholePause = d, true }}
}

// Fault is a kind of fault.
type Fault uint

const (
	// Crash stops a process for ever: before a step, or after its command or Call has had its effect. Its deferred
	// calls take no steps. An assertion must allow for its unfinished work; OnCrash tells who has crashed.
	Crash = Fault(faults.KindCrash)
	// LostRequest makes a command fail that Redis has not executed.
	LostRequest = Fault(faults.KindLostRequest)
	// LostReply makes a command fail that Redis has executed.
	LostReply = Fault(faults.KindLostReply)
	// Pause delays a process between the execution of its command and the reply. Only an expiry makes a pause long.
	Pause = Fault(faults.KindPause)
	// Failover makes Redis lose one or more of the latest writes of the processes.
	Failover = Fault(faults.KindFailover)
	// LateRequest makes a command fail, and Redis executes it at any later step.
	LateRequest = Fault(faults.KindLateRequest)
	// ReadTimeout is LostReply, but the command fails only after the read timeout of go-redis, five seconds.
	ReadTimeout = Fault(faults.KindReadTimeout)
	// SlowReply delays a reply by four seconds, while the other goroutines of the process run.
	SlowReply = Fault(faults.KindSlowReply)
	// LateSubscription makes the subscriptions of a process take effect 10ms after Subscribe has returned.
	LateSubscription = Fault(faults.KindLateSubscription)
	// Resend breaks the connection after Redis has executed a command, a script or a pipeline. The client sends all of it
	// again in a later step, as go-redis does by default. A transaction, and a command inside Watch, is not sent again:
	// it fails, as with LostReply.
	Resend = Fault(faults.KindResend)
	// FailedCall makes a Call fail: without its effect, after its effect, or with an effect at any later step.
	FailedCall = Fault(faults.KindFailedCall)

	// NetworkError is the usual ways in which a command or a Call goes wrong while its process survives.
	NetworkError = LostRequest | LostReply | Resend | FailedCall
)

// Faults sets how many faults a run can have, and of which kinds. The default is 0. Without kinds, Crash, LostRequest,
// LostReply, Pause and FailedCall are tried.
func Faults(n int, kinds ...Fault) Option {
	return Option{func(s *settings) {
		s.Faults, s.Kinds = n, appcheck.DefaultBounds().Kinds
		if len(kinds) > 0 {
			s.Kinds = 0
		}
		for _, kind := range kinds {
			s.Kinds |= faults.Kinds(kind)
		}
	}}
}

// Preemptions limits how often one run may interrupt a process to let another go first. Some combinations of pauses
// count as interruptions, too. The test fails if the work limit (see MaxSteps) does not suffice for n. By default,
// Explore requires 2, and tries more as far as the work limit allows.
func Preemptions(n int) Option { return Option{func(s *settings) { s.Preemptions = n }} }

// TimeLimit sets the simulated time after which a process that has not ended fails the test. The time of expiries does
// not count. The default is five minutes. A run also fails after 10,000 steps.
func TimeLimit(d time.Duration) Option { return Option{func(s *settings) { s.TimeLimit = d }} }

// MaxSteps limits the work: the steps of all runs together, except the random ones. Explore says when the test passes
// although they are not enough. The default is 1,500,000 for the runs that it requires, and 300,000 once it has
// tried these.
//
// So a large test may pass after a partial search, and go test -v says what was skipped. Without MaxPause and MaxSteps,
// a test whose required runs need more than 300,000 steps goes on only with the pauses in which a TTL ends.
func MaxSteps(n int) Option { return Option{func(s *settings) { s.MaxSteps, s.EnoughSteps = n, 0 }} }

// Sample tries only random runs, for d of real time, so that a test of any size gets a result. The runs respect the
// other options, except MaxSteps, and come in the same order every time; a faster machine tries more of them. They often
// find a bug within seconds, but a pass proves nothing about the runs that were not tried.
//
// d must be positive. The test fails if go test's timeout leaves less time than d. If your code leaves goroutines
// behind, the sample ends early, after about 2,000 runs, because each of these stays in memory.
func Sample(d time.Duration) Option {
	return Option{func(s *settings) { s.Sample = cmp.Or(d, -1) }} // for the bounds, 0 would mean a search
}

// Replay executes only the run with this schedule, like the environment variable LOCKTEST_SCHEDULE. It follows the
// schedule even if the other options exclude that run.
func Replay(schedule string) Option { return Option{func(s *settings) { s.schedule = schedule }} }
