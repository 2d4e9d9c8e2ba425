package oracle

import (
	"fmt"
	"time"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
)

// The world reports each call of a lock, its commands and its result here.

// BeginAcquire reports that h begins a call of TryLock or Lock. Earlier faults do not excuse it any more.
func (j *Judge) BeginAcquire(h *Holder) {
	h.Owned, h.HadLock = j.owner == h, j.owner == h
	h.TakenBy, h.Delayed = nil, false
	h.silentCall = "TryLock"
	if h.Waits {
		h.silentCall = "Lock"
	}
}

// Executed reports that Redis has carried out a command of h.
func (j *Judge) Executed(h *Holder, e trace.Event) {
	j.readKeys()
	j.separateExpiry(h)
	j.Record(h, e)
	at, running := len(j.trace)-1, j.Broken() == nil
	j.compareKeys(h)
	if running {
		j.recordOwner(&j.trace[at]) // as it is after the command
	}
}

// Returned reports that a call of h has returned; sent: it has sent a command.
func (j *Judge) Returned(h *Holder, sent bool) {
	if sent {
		h.silentCall = ""
	} else {
		h.LostOne = false
	}
	h.Believes = h.Inside
}

// Acquired reports that the lock of h was acquired, and h enters the critical section.
func (j *Judge) Acquired(h *Holder) {
	j.recordSuccess(h, true)
	for _, other := range j.holders {
		if other != h && other.Inside && !j.Driver.Excuses(other) {
			if !other.Lost && !h.Lost && !j.trace.HasFault() { // nothing has happened that could excuse any lock
				j.Require(Exclusion)
			}
			j.violate(Exclusion, trace.Overlap, other, j.ownerSince(other), i18n.Sprintf("%s and %s are in the critical section at the same time", other.Name, h.Name))
		}
	}
}

// AcquiredAndTold is Acquired for a lock that reports a loss together with its success, so that h does not begin to work.
// The other arguments are those of LossReported.
func (j *Judge) AcquiredAndTold(h *Holder, inTime bool, cause string) {
	j.recordSuccess(h, false)
	j.LossReported(h, inTime, cause)
}

// recordSuccess checks that Redis has granted the lock. works: h enters the critical section.
func (j *Judge) recordSuccess(h *Holder, works bool) {
	var holder *Holder
	if j.admission != nil {
		holder = j.admit(h)
	}
	h.Inside, h.Has, h.Believes, h.Entered = works, true, works, j.clock()
	j.Record(h, trace.Event{Kind: trace.Entered, Call: h.silentCall})
	j.checkAdmitted(h, holder)
	if !h.Owned {
		text := i18n.Sprintf("%s's lock reports success, but Redis did not grant it the lock", h.Name)
		if j.trace.Commands() == 0 {
			text = i18n.Sprintf("%s's lock reports success, but it has sent no command", h.Name)
		} else if left := j.LeaseEnd() - j.clock(); 0 < left && left < time.Millisecond { // a timeline rounds that away
			text = i18n.Sprintf("%s's lock reports success just before the lease expires, when PTTL is 0, but Redis did not grant it the lock", h.Name)
		}
		j.Require(Exclusion)
		j.violate(Exclusion, trace.NeverAcquired, h, 0, text)
	}
}

// LossReported reports that the lock of h reported its loss. inTime: h has no command that waits to be sent. cause is
// why the lock did so; "" if that is unknown.
func (j *Judge) LossReported(h *Holder, inTime bool, cause string) {
	h.Inside, h.Believes, h.Knows = false, false, true
	j.Record(h, trace.Event{Kind: trace.Told})
	if left := j.LeaseEnd() - j.clock(); j.owner == h && !j.leftBehind() && inTime && !h.Delayed && left > h.TTL/2 {
		text := i18n.Sprintf("%s is told that its lock is lost, but it holds it for another %s", h.Name, trace.Seconds(left))
		if cause != "" {
			text = i18n.Sprintf("%s is told that its lock is lost because %s, but it holds it for another %s", h.Name, cause, trace.Seconds(left))
		}
		j.violate(Told, trace.FalseLoss, h, j.ownerSince(h), text)
	}
}

// Refused reports that TryLock of h returned false: another process holds the lock.
func (j *Judge) Refused(h *Holder) {
	switch owner := j.owner; {
	case j.leftBehind():
	case owner == h && j.admission != nil && !h.HadLock:
		j.handOver(h) // it has closed the lock for a moment
	case owner == h && !h.Inside:
		j.lockedOut(h)
	case owner != nil && j.longDead(owner):
		j.violate(NoOrphan, trace.HeldByDead, owner, j.ownerSince(owner), j.blocksFor(owner))
	}
}

// lockedOut reports that h cannot acquire the lock because it owns it already.
func (j *Judge) lockedOut(h *Holder) {
	j.violate(NoOrphan, trace.OwnKey, h, j.ownerSince(h), i18n.Sprintf("%s is locked out by its own key: only the reply was lost", h.Name))
	j.violate(Honest, trace.OwnKey, h, j.ownerSince(h), i18n.Sprintf("%s is told that another process holds the lock, but the key is its own", h.Name))
}

// UnlockFailed reports that Unlock of h failed although Redis has answered all its commands.
func (j *Judge) UnlockFailed(h *Holder) {
	if j.clock() < h.GaveBack && !h.Knows {
		j.violate(Honest, trace.ReleaseDenied, h, j.ownerSince(nil), i18n.Sprintf("%s released the lock, but its Unlock reported that it did not", h.Name))
	}
}

// Unlocked reports that Unlock of h succeeded.
func (j *Judge) Unlocked(h *Holder) {
	if last := j.last(); last.Actor == h.Name && last.At == j.clock() { // a successful Unlock has no event of its own
		for i := j.lastIndex(); i < len(j.trace); i++ {
			j.trace[i].Believe = j.believers()
		}
	}
	acquired := h.Has // a process whose attempt failed has no loss to be told of
	h.Has, h.GaveBack = false, 0
	j.handOver(h)
	lost := acquired && h.Lost && !h.Knows
	if j.admission != nil { // what has expired is still there, and Unlock need not notice until another process takes over
		lost = lost && j.epoch > h.Epoch
	}
	if lost {
		j.violate(Told, trace.LossNotReported, h, j.ownerSince(nil), i18n.Sprintf("%s had lost the lock, but its Unlock reported success", h.Name))
	}
}

// WaitEnded reports that a call of Lock has returned. It began at since, with that time limit.
func (j *Judge) WaitEnded(h *Holder, since, timeLimit time.Duration) {
	if j.clock() > h.BudgetEnd+j.slack {
		j.violate(BoundedWait, trace.WaitTooLong, h, j.firstEventFrom(h, since), i18n.Sprintf("%s waited %s, but its timeout was %s", h.Name, trace.Seconds(j.clock()-since), trace.Seconds(timeLimit)))
	}
}

// GaveUp reports that a call of Lock has failed, although Redis has answered all its commands. That may be early if
// h has acquired the lock during the call, and lost it.
func (j *Judge) GaveUp(h *Holder, since, timeLimit time.Duration) {
	if !h.Owned && j.clock() < since+timeLimit-j.slack {
		j.violate(BoundedWait, trace.GaveUpEarly, h, j.firstEventFrom(h, since), i18n.Sprintf("%s gave up after %s, although its timeout was %s and Redis was responding", h.Name, trace.Seconds(j.clock()-since), trace.Seconds(timeLimit)))
	}
}

// Resumed reports that the paused process h resumes.
func (j *Judge) Resumed(h *Holder) {
	h.BudgetEnd = max(h.BudgetEnd, j.clock()) // a paused process cannot be on time
	if j.owner == h {
		j.ownedSince = j.clock() // it can react to that only now
	}
}

// Writes reports that h writes to the protected resource. The resource accepts every write, unless the
// lock has fencing tokens: then it refuses a token that is older than the newest it has seen.
func (j *Judge) Writes(h *Holder) {
	write := trace.Event{Kind: trace.Accepted}
	if h.Fences {
		write.Fence = fmt.Sprint(h.Fence)
		if h.Fence < j.fence {
			write.Kind = trace.Refused
			j.Record(h, write)
			return
		}
		j.fence = h.Fence
	}
	j.Record(h, write)
	if h.Epoch < j.lastWriter {
		j.violate(Fenced, trace.StaleWrite, h, j.lastWrite(), i18n.Sprintf("the resource accepted %s's write after a newer holder's write", h.Name))
	}
	j.lastWriter = max(j.lastWriter, h.Epoch)
}

// No lock can prevent that a late request leaves a key behind, and its process cannot know of that key. So the key
// breaks no promise if it expires within one TTL.

// ExecutedLate is Executed for a command that the client of h has given up. It reports whether the command has changed
// the owner of the lock, or its lease.
func (j *Judge) ExecutedLate(h *Holder, e trace.Event) (changed bool) {
	before, owner, ends := *h, j.owner, j.LeaseEnd()
	j.Executed(h, e)
	if j.owner == owner && j.LeaseEnd() == ends {
		return false
	}
	h.Delayed = true
	wasHolder := owner == h && h.Inside // it must still release its lock
	if j.owner != h || wasHolder {
		return true
	}
	j.lateEpoch = j.epoch
	if before.Has { // the process continues with its earlier acquisition
		h.Has, h.Knows, h.Epoch = true, before.Knows, before.Epoch
		h.Acquired, h.asked = before.Acquired, before.asked
	}
	return true
}

// leftBehind reports whether the owner has the key because of a late request, and for one more TTL at most. A renewal
// that was on its way may have extended the lease since.
func (j *Judge) leftBehind() bool {
	if j.owner == nil || j.lateEpoch != j.epoch {
		return false
	}
	ends := j.LeaseEnd()
	return ends > 0 && ends <= j.clock()+j.owner.TTL+j.extraLease
}
