package world

import (
	"context"
	"slices"
	"time"

	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/locks"
)

// Steps is the driver of a world whose caller chooses every step.
type Steps struct{ *World }

// ByStep starts a program in every process. Each waits at its first step until the caller takes it.
func (w *World) ByStep(program func(*Process)) *Steps {
	s := &Steps{w}
	w.setDriver(stepsDriver{baseDriver{w}, s})
	for _, a := range w.actors {
		a.process.StartProgram(func(t *faultsim.RunToken) { program(&Process{actor: a, token: t}) })
	}
	return s
}

// Take resumes a process at the nth of its steps (ProcessView.Steps), from 0, with a fault at this step. If the
// process has not begun, this starts its program as well. If it is paused, it only resumes. taken is false if
// there is no such step, as for a lock that sends nothing.
func (s *Steps) Take(actor, nth int, fault faults.ID) (taken bool) {
	return s.actors[actor].process.Take(nth, fault)
}

// DeliverLate has Redis execute the nth of the requests that their clients have given up (View.LateRequests), from 0.
func (s *Steps) DeliverLate(nth int) { s.runtime.DeliverLate(nth) }

// Sleep lets time pass until then, or until a goroutine reaches a yield point, a client gives up a command, or the
// oracle has to check a time limit.
func (s *Steps) Sleep(then time.Duration) {
	if look := s.oracle.NextCheck(); look > 0 {
		then = min(then, look)
	}
	if deadline := s.nextDeadline(); deadline > 0 {
		then = min(then, deadline)
	}
	s.runtime.Sleep(then)
	s.oracle.Observe(nil)
	s.CheckStep()
}

// Interactions counts the interactions of processes that no key shows: messages, changes of a key that a
// transaction watches, and commands that Redis blocks or wakes. If it has not changed during a step, the step
// was local to its process and the keys.
func (s *Steps) Interactions() int { return s.runtime.Interactions() }

// ExcuseDelays accepts delays of up to one lease for these promises.
func (s *Steps) ExcuseDelays(promises []oracle.Invariant) {
	s.oracle.ExcuseDelays(promises, s.clock.Scaled(TTL))
}

// CheckStep checks the state after a step.
func (s *Steps) CheckStep() {
	s.oracle.Step(
		func(h *oracle.Holder) bool {
			p := s.actor(h).process
			return h.Stopped || len(p.SchedulableSteps()) > 0 || p.AwaitedReplies() > 0
		},
		func(h *oracle.Holder) bool { return !s.actor(h).process.InCall() },
	)
}

// ReportEndless ends a run that does not end by itself.
func (s *Steps) ReportEndless() { s.oracle.Endless() }

// CheckEnd checks the end of a run, when no process has a step left. What a lock has left behind may send commands
// for one lease, such as a watchdog that then finds the lock released. After another lease the lock must be free, and
// no process may send anything for it. resumed reports whether a process has sent a command.
func (s *Steps) CheckEnd(lease time.Duration) (resumed bool) {
	s.oracle.End()
	if s.Broken() != nil {
		return false
	}
	resumed = s.sendRemaining(s.Stretched(lease))
	if resumed && s.ownerFailedToUnlock() {
		s.sendRemaining(s.Stretched(lease + time.Second)) // a watchdog that has outlived the call may keep the lock for ever
		s.oracle.NotReleased()
	}
	s.Advance(lease + time.Second)
	s.oracle.NotReleased()
	for _, a := range s.actors {
		left := slices.DeleteFunc(a.process.SchedulableSteps(), func(step *faultsim.Step) bool { return !step.MayBeForLock(s.lockName, s.lockKey) })
		if !a.holder.Dead && len(left) > 0 {
			a.process.Record(trace.Event{Kind: trace.StillSends, Command: s.runtime.TraceCommandHead(left[0].Point, left[0].FirstArg)})
			s.oracle.StillSends(&a.holder)
		}
	}
	return resumed
}

// ownerFailedToUnlock reports whether the lock has an owner whose Unlock has returned an error.
func (s *Steps) ownerFailedToUnlock() bool {
	owner := s.oracle.Owner()
	return owner != nil && slices.ContainsFunc(s.Trace(), func(e trace.Event) bool {
		return e.Kind == trace.Failed && e.Actor == owner.Name && e.Call == "Unlock"
	})
}

// sendRemaining lets the processes send their remaining commands for a lease, but not without end at one instant.
func (s *Steps) sendRemaining(lease time.Duration) (sent bool) {
	const most = 10
	for end := s.now() + lease; s.now() < end && s.Broken() == nil; {
		s.Sleep(end)
		for i, a := range s.actors {
			for n := 0; n < most && !a.holder.Dead && s.Take(i, 0, faults.None); n++ {
				sent = true
			}
		}
	}
	return sent
}

func (s *Steps) actor(h *oracle.Holder) *Actor { return s.actors[h.Name[0]-'A'] }

// Hesitates reports whether a process has a command to send, and others run first, or waits for a delayed reply.
func (s *Steps) Hesitates(h *oracle.Holder) bool {
	a := s.actor(h)
	hasCommand := a.process.Began() && a.hasPendingCommand()
	awaitsReply := a.process.AwaitedReplies() > 0 && !h.Inside
	return hasCommand || awaitsReply
}

// Excuses reports whether a process is paused: no lock can reach it then.
func (s *Steps) Excuses(h *oracle.Holder) bool { return h.Stopped }

// deadline is when the client gives up a command that the caller of Steps delays; 0: never. In the critical section
// a process works, so a command of its watchdog is delayed by the network. Otherwise the process itself waits for
// the command. It counts as paused then, for any time, and has not sent the command.
func (w *World) deadline(s *faultsim.Step) time.Duration {
	a := w.actorOf(s.Process)
	if s.ReadTimeout == 0 || !a.holder.Inside || a.holder.Stopped {
		return 0
	}
	return max(s.Since, a.holder.Entered, a.pausedUntil) + s.ReadTimeout
}

// nextDeadline is the next deadline of a command; 0: there is none.
func (w *World) nextDeadline() (next time.Duration) {
	for _, s := range w.runtime.PendingSteps() {
		if d := w.deadline(s); d > 0 && (next == 0 || d < next) {
			next = d
		}
	}
	return next
}

// Process is an Actor as its program sees it. See World.ByStep.
type Process struct {
	NoWaiting bool // it treats its lock as one without Lock(ctx, ttl)
	actor     *Actor
	token     *faultsim.RunToken
}

// Waits reports whether it acquires the lock with Lock(ctx, ttl).
func (p *Process) Waits() bool {
	_, waits := p.actor.lock.(locks.Waiter)
	return waits && !p.NoWaiting
}

// StartsLate reports whether its first request will be late, on the only server of the lock. A program that
// has learned this may act differently, so it becomes part of the history.
func (p *Process) StartsLate() bool {
	process := p.actor.process
	if !process.StartsLate() || len(process.Clients) > 1 {
		return false
	}
	process.AddToHistory(p.actor.world.now(), "", "starts late")
	return true
}

// Acquired reports whether its lock has reported a success. It must then call Unlock, even if it was told of a loss at once.
func (p *Process) Acquired() bool { return p.actor.acquired }

// TryLock tries to acquire the lock once.
func (p *Process) TryLock(ttl time.Duration) error {
	return p.actor.tryLock(p.token, p.actor.world.clock.argument(ttl))
}

// Lock waits for the lock, for at most timeLimit.
func (p *Process) Lock(ttl, timeLimit time.Duration) error {
	clock := p.actor.world.clock
	return p.actor.waitLock(p.token, clock.argument(ttl), clock.Scaled(timeLimit))
}

// Write changes the protected resource, if the process is in the critical section. Call it once at most.
func (p *Process) Write() {
	p.actor.write(p.token)
	p.actor.wrote = true
}

// Unlock releases the lock. A process that waits passes a context that is done, as if it were that of the wait:
// the lock must release all the same.
func (p *Process) Unlock() error {
	ctx := p.actor.ctx
	if p.Waits() {
		ended, cancel := context.WithCancel(ctx)
		cancel()
		ctx = ended
	}
	return p.actor.unlock(p.token, ctx)
}
