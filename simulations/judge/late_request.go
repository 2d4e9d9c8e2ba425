package judge

import "redislocklab/simulations/trace"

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
	if j.owner != h || owner == h && h.Inside { // a holder must still release its lock
		return true
	}
	j.lateEpoch = j.epoch
	if before.Has { // the process continues with its earlier acquisition
		h.Has, h.Knows, h.Epoch, h.Acquired = true, before.Knows, before.Epoch, before.Acquired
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
