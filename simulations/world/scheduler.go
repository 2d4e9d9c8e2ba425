package world

import (
	"cmp"
	"slices"
	"time"
)

// step is a goroutine of a process that waits at a yield point, and what it does when it is resumed.
type step struct {
	actor        *Actor
	token        *runToken
	point        string // the command that it sends, or the name of the yield point
	firstArg     string // of the command
	since        time.Duration
	schedulable  bool          // a command or a write, see yieldStep
	pipelined    bool          // a command of a pipeline, after the first: it has been sent
	inFlight     bool          // a command between its process and the server: it always resumes
	wokenByOther bool          // it arrived without the run token: the command of another process may have woken it
	readTimeout  time.Duration // of a command that has not been sent; 0: none
	timedOut     bool          // see deadline
	resumed      chan struct{}
}

// runClock lets d pass. Steps that become due meanwhile run in order, and a lease that ends is observed at
// its own time.
func (w *World) runClock(d time.Duration) {
	for end := w.clock.After(w.now(), d); ; {
		w.runUntilBlocked()
		w.judge.Observe(nil)
		sleep := end - w.now()
		if sleep <= 0 {
			return
		}
		if next := w.judge.NextEnd(); next > 0 {
			sleep = min(sleep, max(next-w.now(), time.Millisecond)) // a real server may expire the key a little later
		}
		w.sleepUntilArrival(sleep)
	}
}

// sleepUntilArrival lets d pass, or less if a goroutine reaches a yield point before.
func (w *World) sleepUntilArrival(d time.Duration) {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-w.arrived:
	case <-timer.C:
	}
}

// maxSteps is how many steps can run at one instant, before the processes count as looping.
const maxSteps = 1000

// runUntilBlocked resumes one step after another until none may resume. Their order is fixed, process A
// first, so that a run can be repeated exactly.
func (w *World) runUntilBlocked() {
	for range maxSteps {
		w.waitUntilIdle()
		s := w.nextStep()
		w.recordSubscriptions(s != nil && s.inFlight)
		if s == nil {
			return
		}
		w.resume(s)
	}
	w.waitUntilIdle()
	w.judge.Endless()
	w.endProcesses()
}

// waitUntilIdle returns when no goroutine runs.
func (w *World) waitUntilIdle() {
	w.clock.Still(w.activity)
	if w.prober != nil {
		w.prober.update()
	}
}

func (w *World) activity() (now Activity) {
	w.mu.Lock()
	now.Acts = w.running != nil
	w.mu.Unlock()
	if !now.Acts {
		now.Waits = w.nextStep() != nil
		now.Calls = slices.ContainsFunc(w.actors, func(a *Actor) bool {
			return a.inCall() && !a.holder.Waits && !a.holder.Stopped && !a.network.partitioned
		})
	}
	return now
}

// nextStep is the step to resume next; nil if none may resume. Commands in flight come first.
func (w *World) nextStep() *step {
	pending := w.pendingSteps()
	for _, s := range pending {
		if s.inFlight {
			return s
		}
	}
	for _, a := range w.actors {
		for _, s := range pending {
			if s.actor == a && (a.holder.Dead || w.driver.autoResume(s)) && a.mayResume(s) {
				return s
			}
		}
	}
	return nil
}

// pendingSteps are the goroutines at yield points, in order of arrival.
func (w *World) pendingSteps() []*step {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Clone(w.pending)
}

// addStep adds a step to the pending ones. The caller holds the mutex. Go runs goroutines that arrive at
// the same time in any order, so these are sorted by what they do and, if one woke the other, the cause
// comes first.
func (w *World) addStep(s *step) {
	woken := func(s *step) int {
		if s.wokenByOther {
			return 1
		}
		return 0
	}
	w.pending = append(w.pending, s)
	slices.SortStableFunc(w.pending, func(s, other *step) int {
		return cmp.Or(cmp.Compare(s.since, other.since), cmp.Compare(s.point, other.point), cmp.Compare(s.firstArg, other.firstArg),
			woken(s)-woken(other), cmp.Compare(s.token.server, other.token.server))
	})
}

// resume gives the run token to a pending step.
func (w *World) resume(s *step) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.pending = slices.DeleteFunc(w.pending, func(other *step) bool { return other == s })
	if s.schedulable && !s.pipelined {
		s.actor.call.steps++
	}
	w.running = s.token
	close(s.resumed)
}

// schedulableSteps are the commands and writes that a process can do next, in order of arrival. Writes
// come last: a process renews its lock before it works on.
func (w *World) schedulableSteps(a *Actor) (commands []*step) {
	var writes []*step
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, s := range w.pending {
		switch {
		case s.actor != a || !s.schedulable:
		case s.point == Write:
			writes = append(writes, s)
		default:
			commands = append(commands, s)
		}
	}
	return append(commands, writes...)
}
