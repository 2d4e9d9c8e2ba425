package faultsim

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/redis/go-redis/v9"
)

// Step is a goroutine of a process that waits at a yield point, and what it does when it is resumed.
type Step struct {
	Process     *Process
	Point       string        // the command that it sends, or the name of the yield point
	FirstArg    string        // of the command
	SortKey     string        // orders the steps that reach the same point at the same time
	Since       time.Duration // when it arrived
	Schedulable bool          // the driver chooses when it happens: a command, or a call of YieldStep
	IsCommand   bool
	IsCall      bool            // see YieldCall
	Resendable  bool            // the fault Resend applies to the command
	FollowsWait bool            // time has passed since the previous command, in a sleep or in a command that blocks
	Reserved    bool            // a Tx has the connection, and sends the command even if Context has ended
	Context     context.Context // of a command or a call that has not been sent; nil otherwise
	ReadTimeout time.Duration   // of such a command; 0: none
	cmd         redis.Cmder     // of such a command

	// A driver sets these before the step resumes, so that the command is not executed.
	TimedOut  bool // the request was delayed until the read timeout
	Cancelled bool // the client refuses to send it, because Context has ended

	token        *RunToken
	pipelined    bool // a command of a pipeline, after the first: it has been sent
	inFlight     bool // a command between its process and the server: it always resumes
	wokenByOther bool // it arrived without the run token: the command of another process may have woken it
	resumed      chan struct{}
	round        int      // Runtime.resumes when it arrived
	rank         []uint64 // see Config.Rank
}

// CallerContext returns the context with which the code has reached the step; nil if it is unknown.
func (s *Step) CallerContext() context.Context {
	if s.Context != nil {
		return s.Context
	}
	return s.token.Context
}

// RunClock lets d pass. Steps that become due meanwhile run in order, and a key that expires is observed at
// its own time.
func (rt *Runtime) RunClock(d time.Duration) {
	for end := rt.Clock.After(rt.Now(), d); ; {
		rt.RunUntilBlocked()
		rt.Observer.Observe()
		sleep := end - rt.Now()
		if sleep <= 0 {
			return
		}
		if next := rt.Observer.NextExpiry(); next > 0 {
			sleep = min(sleep, max(next-rt.Now(), time.Millisecond)) // a real server may expire the key a little later
		}
		rt.sleepUntilArrival(sleep)
	}
}

// Sleep lets time pass until then, or until a goroutine reaches a yield point.
func (rt *Runtime) Sleep(then time.Duration) {
	select {
	case <-rt.arrived: // before now
	default:
	}
	rt.sleepUntilArrival(then - rt.Now())
	rt.RunUntilBlocked()
	rt.recordWatchedWrites() // a key may have expired
}

// sleepUntilArrival lets d pass, or less if a goroutine reaches a yield point before.
func (rt *Runtime) sleepUntilArrival(d time.Duration) {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-rt.arrived:
	case <-timer.C:
	}
}

// maxSteps is how many steps can run at one instant, before the processes count as looping.
const maxSteps = 1000

// RunUntilBlocked resumes one step after another until none may resume. Their order is fixed, process A
// first, so that a run can be repeated exactly.
func (rt *Runtime) RunUntilBlocked() {
	began := rt.Now()
	for range maxSteps {
		rt.WaitUntilIdle()
		s := rt.nextStep()
		inFlight := s != nil && s.inFlight
		rt.recordSubscriptions(inFlight)
		if !inFlight {
			rt.recordUnsent()
		}
		if s == nil || !inFlight && rt.keepsPolling(s, began) {
			return
		}
		rt.resume(s)
	}
	rt.WaitUntilIdle()
	rt.Observer.Endless()
	rt.endProcesses()
}

// keepsPolling reports whether a step is a waiter's command that has arrived long after began. In real time, a waiter that
// polls every few milliseconds never rests for long enough to count as blocked. Another process's call gets more time to return.
func (rt *Runtime) keepsPolling(s *Step, began time.Duration) bool {
	after, slack := s.Since-began, rt.Clock.Slack()
	return s.IsCommand && after > slack/2 && rt.Driver.Waits(s.Process) && (after > slack || !rt.Activity().Calls)
}

// WaitUntilIdle returns when no goroutine runs.
func (rt *Runtime) WaitUntilIdle() {
	rt.Clock.Still(rt.Activity)
	rt.Observer.Idle()
}

// Activity tells a clock what goes on.
func (rt *Runtime) Activity() (now Activity) {
	rt.mu.Lock()
	now.Acts = rt.running != nil
	rt.mu.Unlock()
	if !now.Acts {
		now.Waits = rt.nextStep() != nil
		now.Calls = slices.ContainsFunc(rt.Processes, func(p *Process) bool {
			return p.InCall() && !rt.Driver.Waits(p) && !p.paused && !p.network.partitioned
		})
	}
	return now
}

// nextStep is the step to resume next; nil if none may resume. Commands in flight come first.
func (rt *Runtime) nextStep() *Step {
	pending := rt.PendingSteps()
	for _, s := range pending {
		if s.inFlight {
			return s
		}
	}
	for _, p := range rt.Processes {
		for _, s := range pending {
			if s.Process == p && (p.Dead() || rt.Driver.AutoResume(s)) && p.mayResume(s) {
				return s
			}
		}
	}
	return nil
}

// PendingSteps are the goroutines at yield points, in order of arrival.
func (rt *Runtime) PendingSteps() []*Step {
	rt.mu.Lock()
	defer rt.mu.Unlock()
	return slices.Clone(rt.pending)
}

// addStep adds a step to the pending ones. The caller holds the mutex. Go runs goroutines that arrive at
// the same time in any order, so these are sorted by what they do and, if one woke the other, the cause
// comes first.
func (rt *Runtime) addStep(s *Step) {
	woken := func(s *Step) int {
		if s.wokenByOther {
			return 1
		}
		return 0
	}
	s.round = rt.resumes
	rt.pending = append(rt.pending, s)
	slices.SortStableFunc(rt.pending, func(s, other *Step) int {
		return cmp.Or(cmp.Compare(s.Since, other.Since), cmp.Compare(s.Point, other.Point), cmp.Compare(s.SortKey, other.SortKey),
			woken(s)-woken(other), cmp.Compare(s.token.server, other.token.server), s.round-other.round, slices.Compare(other.rank, s.rank))
	})
}

// resume gives the run token to a pending step.
func (rt *Runtime) resume(s *Step) {
	rt.mu.Lock()
	defer rt.mu.Unlock()
	rt.pending = slices.DeleteFunc(rt.pending, func(other *Step) bool { return other == s })
	if s.Schedulable && !s.pipelined {
		s.Process.call.steps++
	}
	rt.running = s.token
	rt.resumes++
	close(s.resumed)
}

// SchedulableSteps returns what the process can do next: its commands in order of arrival, and then its other steps.
func (p *Process) SchedulableSteps() []*Step {
	var commands, others []*Step
	p.rt.mu.Lock()
	defer p.rt.mu.Unlock()
	for _, s := range p.rt.pending {
		switch {
		case s.Process != p || !s.Schedulable:
		case s.IsCommand:
			commands = append(commands, s)
		default:
			others = append(others, s)
		}
	}
	return append(commands, others...)
}
