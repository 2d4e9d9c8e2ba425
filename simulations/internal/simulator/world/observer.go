package world

import (
	"slices"
	"strings"
	"time"

	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/faultsim"
)

// observer tells the oracle what the runtime reports, and what that means for the holder of a lock.
type observer struct{ *World }

func (w *World) actorOf(p *faultsim.Process) *Actor { return w.actors[p.Index] }

func (o observer) Record(p *faultsim.Process, e trace.Event) {
	a := o.actorOf(p)
	h := &a.holder
	switch e.Kind {
	case trace.Stopped:
		h.Stopped = true
		if e.Command.Name == "" { // a pause before a command counts when that command departs
			h.StoppedAt = o.now()
			o.excuse(a, faults.EarlyLoss)
		}
	case trace.WentOn:
		h.Stopped, a.pausedUntil = false, o.now()
		o.oracle.Resumed(h)
	}
	if e.Kind != trace.ReplyLost || !p.Disconnected() { // a client notices a broken connection at once
		o.excuse(a, faults.EventOf(e.Kind).Excuses)
	}
	o.oracle.Record(h, e)
}

// excuse tells the oracle what the lock of an actor cannot prevent after a fault.
func (o observer) excuse(a *Actor, excuses faults.Excuses) {
	if excuses.Has(faults.KeyLeft) {
		a.holder.LostOne = true
	}
	if excuses.Has(faults.EarlyLoss) {
		a.holder.Delayed, a.sentOnTime = true, false
	}
	if excuses.Has(faults.LateReturn) {
		a.sentLate = o.now()
		o.oracle.Resumed(&a.holder)
	}
}

func (o observer) RecordEarlier(at time.Duration, p *faultsim.Process, e trace.Event) {
	o.oracle.RecordSubscription(at, &o.actorOf(p).holder, e)
}

func (o observer) Departs(p *faultsim.Process, step *faultsim.Step) {
	a, now := o.actorOf(p), o.now()
	if a.holder.Waits && step.FollowsWait {
		a.attemptBegan = step.Since
	}
	if !step.TimedOut && now-step.Since > faultsim.DefaultReadTimeout { // see deadline
		a.pausedUntil = now
		o.oracle.ShowPause(&a.holder, step.Since)
	}
	isLate := now > step.Since+o.clock.Slack() || p.Far() || p.LosesRequest()
	a.sentOnTime = true
	if isLate || o.oracle.StaysDelayed(&a.holder, a.attemptBegan) {
		o.excuse(a, faults.EarlyLoss)
	}
	if step.Context.Err() != nil { // the client nearly always refuses to send it, so the lock may return late
		a.sentLate = now
	}
	if a.holder.Waits && now > a.holder.BudgetEnd {
		a.lateCommands++
	}
}

func (o observer) Sends(p *faultsim.Process, e trace.Event) func() {
	a := o.actorOf(p)
	a.checkLeaseAtCall()
	return o.oracle.Sends(&a.holder, e)
}

func (o observer) Executed(p *faultsim.Process, e trace.Event) {
	a := o.actorOf(p)
	h := &a.holder
	if p.InCall() { // a renewal after the last call gives the process no chance to release the lock
		h.LostOne = false
	}
	leaseEnd := o.oracle.LeaseEnd()
	o.oracle.Executed(h, e)
	renewed := o.oracle.LeaseEnd() > leaseEnd // a script may build the lock's key itself
	if h.Delayed && a.sentOnTime && (renewed || o.isOnLockKey(e.Command)) {
		h.Delayed = false
	}
}

// isOnLockKey reports whether a command can tell its process the state of the lock, which a statistic can't. If no command
// of the run has named the lock's key, any script may build it, and a lock that needs a prober may have another one.
func (w *World) isOnLockKey(c trace.Command) bool {
	key := w.labelToken(w.lockKey) // a trace takes a hashed key for a token
	usesKey := func(e trace.Event) bool { return faultsim.UsesKey(e.Command, key) }
	mayHideKey := strings.HasPrefix(c.Name, "eval") || w.prober != nil
	return faultsim.UsesKey(c, key) || mayHideKey && !slices.ContainsFunc(w.Trace(), usesKey)
}

func (o observer) ExecutedLate(p *faultsim.Process, e trace.Event) {
	if o.oracle.ExecutedLate(&o.actorOf(p).holder, e) {
		p.AddToHistory(o.now(), e.Node, "late effect") // the process does not see it, but the oracle remembers it
	}
}

func (o observer) AwaitsReply(p *faultsim.Process) func() {
	h := &o.actorOf(p).holder
	gaveBack := h.GaveBack
	return func() { h.GaveBack = gaveBack } // the lock learns what this command did
}

func (o observer) CrashesAtStep(p *faultsim.Process, fault faults.ID) {
	h := &o.actorOf(p).holder
	mayBeWoken := h.Waits && p.StepsTaken() > 1                      // not before its first command
	wastesWakeUp := fault == faults.Crash || o.oracle.Owner() == nil // it crashes without having acquired the lock
	if mayBeWoken && wastesWakeUp {
		o.oracle.WakeUpLost(h)
	}
}

func (o observer) Ended(p *faultsim.Process) {
	h := &o.actorOf(p).holder
	h.Dead, h.Died = true, o.now()
	h.Inside, h.Waits = false, false
}

func (o observer) Idle() {
	if o.prober != nil {
		o.prober.update()
	}
}

func (o observer) NameScript(sha, name string) { o.oracle.NameScript(sha, name) }
func (o observer) Endless()                    { o.oracle.Endless() }
func (o observer) Observe()                    { o.oracle.Observe(nil) }
func (o observer) NextExpiry() time.Duration   { return o.oracle.NextEnd() }
