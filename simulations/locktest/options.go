package locktest

import (
	"cmp"
	"time"

	"redislocklab/simulations/internal/check/appcheck"
	"redislocklab/simulations/internal/model/faults"
)

// An Option changes which runs [Explore] tries.
type Option struct{ apply func(*settings) }

type settings struct {
	appcheck.Bounds
	schedule string
}

// defaultSettings allows more work for the required runs than for the optional
// ones, which would only slow down a passing test.
func defaultSettings() settings {
	s := settings{Bounds: appcheck.DefaultBounds()}
	s.MaxSteps, s.EnoughSteps = 1_500_000, 300_000
	s.AddsRandomRuns, s.RepeatsSmallSearch = true, true
	return s
}

// Expiries sets how often processes can be paused in one run: n times until a
// TTL expires or a context's deadline passes, and n times until another process
// wakes up. The default is 1. With 0, time passes only while every process is
// sleeping or waiting, so a short sleep can hide a bug. Use [MaxPause] for
// processes that start together, and Expiries(0) for a [Crash] test with a
// retry of its own, where a pause could make the only retry time out.
func Expiries(n int) Option { return Option{func(s *settings) { s.Expiries, s.Delays = n, n }} }

// MaxPause limits how long a process can be paused at one step. For example,
// MaxPause(time.Second) models processes that are slow, but never slow enough
// for a ten-second lease to expire during a pause. For the sake of code that
// reads the clock, Explore also tries a pause of exactly d, which uses up an
// expiry and a preemption. Without MaxPause, a pause either is shorter than a
// second or outlasts a TTL or a deadline. MaxPause doesn't limit how late a
// process starts after a [Crash].
func MaxPause(d time.Duration) Option {
	return Option{func(s *settings) { s.MaxPause, s.WholePause = d, true }}
}

// A Fault is a kind of failure that [Explore] can inject. See [Faults].
type Fault uint

const (
	// Crash stops a process forever, either before a step or after its command
	// or Call has taken effect. The process's deferred calls take no steps.
	// Unless another process retries its work, assertions must allow for that
	// work being unfinished. OnCrash tells them which process crashed.
	//
	// Explore also lets another process start when the dead holder's lease has
	// expired, but it doesn't recognize every lease, so add a test with a retry
	// of its own. See "Which runs are tried" in the package documentation.
	Crash = Fault(faults.KindCrash)
	// LostRequest makes a command fail without Redis executing it.
	LostRequest = Fault(faults.KindLostRequest)
	// LostReply makes a command fail after Redis has executed it.
	LostReply = Fault(faults.KindLostReply)
	// Pause delays a process after Redis executes its command and before the
	// reply arrives. The pause is long only if combined with an expiry.
	Pause = Fault(faults.KindPause)
	// Failover makes Redis lose one or more of the processes' latest writes.
	Failover = Fault(faults.KindFailover)
	// LateRequest makes a command fail but lets Redis execute it at any later
	// step.
	LateRequest = Fault(faults.KindLateRequest)
	// ReadTimeout is like LostReply, but the command fails only after
	// go-redis's read timeout of five seconds.
	ReadTimeout = Fault(faults.KindReadTimeout)
	// SlowReply delays a reply by four seconds while the process's other
	// goroutines keep running.
	SlowReply = Fault(faults.KindSlowReply)
	// LateSubscription makes a process's subscriptions take effect 10ms after
	// Subscribe returns.
	LateSubscription = Fault(faults.KindLateSubscription)
	// Resend breaks the connection after Redis has executed a command, script
	// or pipeline. The client resends all of it in a later step, as go-redis
	// does by default. Transactions and commands inside Watch are not resent
	// and fail instead, as with LostReply.
	Resend = Fault(faults.KindResend)
	// FailedCall makes a Call return an error. Its effect may never happen, may
	// already have happened, or may happen at any later step.
	FailedCall = Fault(faults.KindFailedCall)

	// NetworkError combines the usual ways in which a command or a Call can go
	// wrong while its process survives.
	NetworkError = LostRequest | LostReply | Resend | FailedCall
)

// Faults allows up to n faults of the given kinds in each run. The default is
// 0. If no kinds are given, Explore tries Crash, LostRequest, LostReply, Pause
// and FailedCall.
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

// Preemptions limits how often a run may interrupt one process to let another
// go first. Some combinations of pauses also count as preemptions. The test
// fails if the work limit (see [MaxSteps]) is too low for n. By default,
// Explore requires 2 and tries more if the work limit allows. Preemptions(1) is
// much faster, but misses bugs that need two interruptions.
func Preemptions(n int) Option { return Option{func(s *settings) { s.Preemptions = n }} }

// TimeLimit fails the test if a process has not returned after d of simulated
// time, not counting time skipped by expiries. The default is five minutes. A
// run also fails after 10,000 steps.
func TimeLimit(d time.Duration) Option { return Option{func(s *settings) { s.TimeLimit = d }} }

// MaxSteps sets the work limit, which is the total number of steps in all runs
// except the random ones. By default, the limit is 1,500,000 for the runs that
// Explore requires and drops to 300,000 once those have been tried. See
// [Explore] for when a test that reaches the limit still passes.
//
// A large test may therefore pass after a partial search, in which case go test
// -v reports what was skipped. If neither MaxPause nor MaxSteps is set and the
// required runs need more than 300,000 steps, Explore continues with only those
// pauses in which a TTL expires.
func MaxSteps(n int) Option { return Option{func(s *settings) { s.MaxSteps, s.EnoughSteps = n, 0 }} }

// Sample makes Explore try only random runs, for d of real time, so that a test
// of any size gets a result. The runs respect all other options except
// MaxSteps. They come in the same order every time, but a faster machine gets
// through more of them. Sampling often finds a bug within seconds, but a pass
// proves nothing about the runs that were not tried.
//
// Explore tries at least 100 runs, even if that takes longer than d. The extra
// runs get a tenth of the time that go test has left. If that is not enough,
// the test passes and logs that too few runs were tried.
//
// The duration d must be positive, and the test fails if go test's timeout
// leaves less time than that. If your code leaks goroutines, sampling stops
// early, after about 2,000 runs, because each such run stays in memory.
func Sample(d time.Duration) Option {
	return Option{func(s *settings) { s.Sample = cmp.Or(d, -1) }} // in Bounds, 0 would mean a full search
}

// Replay makes Explore execute only the run with the given schedule, as the
// LOCKTEST_SCHEDULE environment variable does. It follows the schedule even if
// the other options would exclude that run.
func Replay(schedule string) Option { return Option{func(s *settings) { s.schedule = schedule }} }
