package oracle

import (
	"fmt"
	"time"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
)

// The world reports each call of a lock, its commands and its result here.

// BeginAcquire reports that h begins a call of TryLock or Lock. Earlier faults do not excuse it any more.
func (o *Oracle) BeginAcquire(h *Holder) {
	h.Owned, h.HadLock = o.owner == h, o.owner == h
	h.TakenBy, h.Delayed = nil, false
	h.acquiring, h.silentCall = true, "TryLock"
	if h.Waits {
		h.silentCall = "Lock"
	}
}

// StaysDelayed reports whether h keeps its excuse for an early loss although its next command is on time. A lease counts
// from the start of the attempt, so the later commands of TryLock or Lock can't make up for the time that it has lost.
// A new attempt, which Lock begins after each wait, has no excuse unless an earlier one has already acquired the lock late.
func (o *Oracle) StaysDelayed(h *Holder, attemptBegan time.Duration) bool {
	attemptIsLate := o.clock() > attemptBegan+o.slack
	acquiredLate := o.owner == h && h.Acquired > h.asked+o.slack
	return h.Delayed && h.acquiring && (attemptIsLate || acquiredLate)
}

// Executed reports that Redis has carried out a command of h.
func (o *Oracle) Executed(h *Holder, e trace.Event) {
	o.readKeys()
	o.separateExpiry(h)
	o.Record(h, e)
	at, running := len(o.trace)-1, o.Broken() == nil
	o.compareKeys(h)
	if running {
		o.recordOwner(&o.trace[at]) // as it is after the command
	}
}

// Returned reports that a call of h has returned; sent: it has sent a command.
func (o *Oracle) Returned(h *Holder, sent bool) {
	if sent {
		h.silentCall = ""
	} else {
		h.LostOne = false
	}
	h.acquiring, h.Believes = false, h.Inside
}

// Acquired reports that the lock of h was acquired, and h enters the critical section.
func (o *Oracle) Acquired(h *Holder) {
	o.recordSuccess(h, true)
	for _, other := range o.holders {
		if other != h && other.Inside && !o.Driver.Excuses(other) {
			if !other.Lost && !h.Lost && !o.trace.HasFault() { // nothing has happened that could excuse any lock
				o.Require(Exclusion)
			}
			o.violate(Exclusion, trace.Overlap, other, o.ownerSince(other), i18n.Sprintf("%s and %s are in the critical section at the same time", other.Name, h.Name))
		}
	}
}

// AcquiredAndTold is Acquired for a lock that reports a loss together with its success, so that h does not begin to work.
// The other arguments are those of LossReported.
func (o *Oracle) AcquiredAndTold(h *Holder, inTime bool, cause string) {
	o.recordSuccess(h, false)
	o.LossReported(h, inTime, cause)
}

// recordSuccess checks that Redis has granted the lock. works: h enters the critical section.
func (o *Oracle) recordSuccess(h *Holder, works bool) {
	var holder *Holder
	if o.admission != nil {
		holder = o.admit(h)
	}
	h.Inside, h.Has, h.Believes, h.Entered = works, true, works, o.clock()
	o.Record(h, trace.Event{Kind: trace.Entered, Call: h.silentCall})
	o.checkAdmitted(h, holder)
	if !h.Owned {
		text := i18n.Sprintf("%s's lock reports success, but Redis did not grant it the lock", h.Name)
		if o.trace.Commands() == 0 {
			text = i18n.Sprintf("%s's lock reports success, but it has sent no command", h.Name)
		} else if left := o.LeaseEnd() - o.clock(); 0 < left && left < time.Millisecond { // a timeline rounds that away
			text = i18n.Sprintf("%s's lock reports success just before the lease expires, when PTTL is 0, but Redis did not grant it the lock", h.Name)
		}
		o.Require(Exclusion)
		o.violate(Exclusion, trace.NeverAcquired, h, 0, text)
	}
}

// LossReported reports that the lock of h reported its loss. inTime: h has no command that waits to be sent, and has
// not regained a key that it had lost. cause is why the lock did so; "" if that is unknown.
func (o *Oracle) LossReported(h *Holder, inTime bool, cause string) {
	h.Inside, h.Believes, h.Knows = false, false, true
	o.Record(h, trace.Event{Kind: trace.Told})
	if left := o.LeaseEnd() - o.clock(); o.owner == h && !o.leftBehind() && inTime && !h.Delayed && left > h.TTL/2 {
		text := i18n.Sprintf("%s is told that its lock is lost, but it holds it for another %s", h.Name, trace.Seconds(left))
		if cause != "" {
			text = i18n.Sprintf("%s is told that its lock is lost because %s, but it holds it for another %s", h.Name, cause, trace.Seconds(left))
		}
		o.violate(Told, trace.FalseLoss, h, o.ownerSince(h), text)
	}
}

// Refused reports that TryLock of h returned false: another process holds the lock.
func (o *Oracle) Refused(h *Holder) {
	switch owner := o.owner; {
	case o.leftBehind():
	case owner == h && o.admission != nil && !h.HadLock:
		o.handOver(h) // it has closed the lock for a moment
	case owner == h && !h.Inside:
		o.lockedOut(h)
	case owner != nil && o.longDead(owner):
		o.violate(NoOrphan, trace.HeldByDead, owner, o.ownerSince(owner), o.blocksFor(owner))
	}
}

// lockedOut reports that h cannot acquire the lock because it owns it already.
func (o *Oracle) lockedOut(h *Holder) {
	o.violate(NoOrphan, trace.OwnKey, h, o.ownerSince(h), i18n.Sprintf("%s is locked out by its own key: only the reply was lost", h.Name))
	o.violate(Honest, trace.OwnKey, h, o.ownerSince(h), i18n.Sprintf("%s is told that another process holds the lock, but the key is its own", h.Name))
}

// UnlockFailed reports that Unlock of h failed although Redis has answered all its commands.
func (o *Oracle) UnlockFailed(h *Holder) {
	if o.clock() < h.GaveBack && !h.Knows {
		o.violate(Honest, trace.ReleaseDenied, h, o.ownerSince(nil), i18n.Sprintf("%s released the lock, but its Unlock reported that it did not", h.Name))
	}
}

// Unlocked reports that Unlock of h succeeded.
func (o *Oracle) Unlocked(h *Holder) {
	if last := o.last(); last.Actor == h.Name && last.At == o.clock() { // a successful Unlock has no event of its own
		for i := o.lastIndex(); i < len(o.trace); i++ {
			o.trace[i].Believe = o.believers()
		}
	}
	acquired := h.Has // a process whose attempt failed has no loss to be told of
	h.Has, h.GaveBack = false, 0
	o.handOver(h)
	lost := acquired && h.Lost && !h.Knows
	if o.admission != nil { // what has expired is still there, and Unlock need not notice until another process takes over
		lost = lost && o.epoch > h.Epoch
	}
	if lost {
		o.violate(Told, trace.LossNotReported, h, o.ownerSince(nil), i18n.Sprintf("%s had lost the lock, but its Unlock reported success", h.Name))
	}
}

// WaitEnded reports that a call of Lock has returned. It began at since, with that time limit.
func (o *Oracle) WaitEnded(h *Holder, since, timeLimit time.Duration) {
	if o.clock() > h.BudgetEnd+o.slack {
		o.violate(BoundedWait, trace.WaitTooLong, h, o.firstEventFrom(h, since), i18n.Sprintf("%s waited %s, but its timeout was %s", h.Name, trace.Seconds(o.clock()-since), trace.Seconds(timeLimit)))
	}
}

// GaveUp reports that a call of Lock has failed, although Redis has answered all its commands. That may be early if
// h has acquired the lock during the call, and lost it.
func (o *Oracle) GaveUp(h *Holder, since, timeLimit time.Duration) {
	if !h.Owned && o.clock() < since+timeLimit-o.slack {
		o.violate(BoundedWait, trace.GaveUpEarly, h, o.firstEventFrom(h, since), i18n.Sprintf("%s gave up after %s, although its timeout was %s and Redis was responding", h.Name, trace.Seconds(o.clock()-since), trace.Seconds(timeLimit)))
	}
}

// Resumed reports that the paused process h resumes.
func (o *Oracle) Resumed(h *Holder) {
	h.BudgetEnd = max(h.BudgetEnd, o.clock()) // a paused process cannot be on time
	if o.owner == h {
		o.ownedSince = o.clock() // it can react to that only now
	}
}

// Writes reports that h writes to the protected resource. The resource accepts every write, unless the
// lock has fencing tokens: then it refuses a token that is older than the newest it has seen.
func (o *Oracle) Writes(h *Holder) {
	write := trace.Event{Kind: trace.Accepted}
	if h.Fences {
		write.Fence = fmt.Sprint(h.Fence)
		if h.Fence < o.fence {
			write.Kind = trace.Refused
			o.Record(h, write)
			return
		}
		o.fence = h.Fence
	}
	o.Record(h, write)
	if h.Epoch < o.lastWriter {
		o.violate(Fenced, trace.StaleWrite, h, o.lastWrite(), i18n.Sprintf("the resource accepted %s's write after a newer holder's write", h.Name))
	}
	o.lastWriter = max(o.lastWriter, h.Epoch)
}

// No lock can prevent that a late request leaves a key behind, and its process cannot know of that key. So the key
// breaks no promise if it expires within one TTL.

// ExecutedLate is Executed for a command that the client of h has given up. It reports whether the command has changed
// the owner of the lock, or its lease.
func (o *Oracle) ExecutedLate(h *Holder, e trace.Event) (changed bool) {
	before, owner, ends := *h, o.owner, o.LeaseEnd()
	o.Executed(h, e)
	if o.owner == owner && o.LeaseEnd() == ends {
		return false
	}
	h.Delayed = true
	wasHolder := owner == h && h.Inside // it must still release its lock
	if o.owner != h || wasHolder {
		return true
	}
	o.lateEpoch = o.epoch
	if before.Has { // the process continues with its earlier acquisition
		h.Has, h.Knows, h.Epoch = true, before.Knows, before.Epoch
		h.Acquired, h.asked = before.Acquired, before.asked
	}
	return true
}

// leftBehind reports whether the owner has the key because of a late request, and for one more TTL at most. A renewal
// that was on its way may have extended the lease since.
func (o *Oracle) leftBehind() bool {
	if o.owner == nil || o.lateEpoch != o.epoch {
		return false
	}
	ends := o.LeaseEnd()
	return ends > 0 && ends <= o.clock()+o.owner.TTL+o.extraLease
}
