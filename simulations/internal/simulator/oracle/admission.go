package oracle

import (
	"fmt"
	"slices"
	"time"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
)

// Admission is for a lock whose key does not show its owner, because it has a deadline as value, tickets, or
// several keys. Such a lock is judged by what processes observe: it is free if a new process could acquire it now.
// It belongs to the process whose command closed it for others, or whose lock reports success.
type Admission struct {
	Free bool
	Data string // what Redis holds
}

// UseAdmission makes the oracle derive the owner from admission instead of the key. A lease ends up to extraLease
// later than the TTL, or that much earlier if extraLease is negative.
func (o *Oracle) UseAdmission(admission func() Admission, extraLease time.Duration) {
	o.admission, o.extraLease = admission, extraLease
}

// admissionChange compares the admission with the last observation, and updates the owner.
func (o *Oracle) admissionChange(n *node, by *Holder) (change keyChange) {
	now := o.admission()
	wasFree, written := !n.key.exists, now.Data != n.data
	n.data, n.key.exists = now.Data, !now.Free
	switch {
	case now.Free && n.owner == nil:
		return unchanged
	case now.Free && (by == nil || n.owner.Dead): // a crashed process uses nothing that others could take away
		change = expired
	case now.Free && (by == n.owner || n.owner.hasLeft()):
		change = released
	case now.Free:
		change = deleted
	case by == nil:
		if n.owner == nil || n.key.expires > o.clock() {
			return unchanged
		}
		n.key.expires = 0
		if !slices.ContainsFunc(o.holders, func(h *Holder) bool { return h.Waits }) {
			return unchanged // the lease should have ended, but has not
		}
		change = expired // the next process may be chosen already
	case n.owner == nil && wasFree:
		o.give(n, by)
		return created
	case n.owner == by && written:
		o.give(n, by)
		return updated
	default:
		return unchanged
	}
	n.owner, n.key.expires = nil, 0
	return change
}

// give makes h the owner, from now on for one lease.
func (o *Oracle) give(n *node, h *Holder) {
	n.owner, n.key.expires = h, o.clock()+h.TTL+o.extraLease
}

// admit makes h the owner because its lock reports success, unless it has owned the lock during this call already:
// the lease may have ended since. It returns the process that held the lock until now; nil: none did.
func (o *Oracle) admit(h *Holder) (holder *Holder) {
	n := o.nodes[0]
	switch {
	case h.Owned:
		return nil
	case !n.key.exists:
		h.Owned, h.Lost = true, true // it acquired a lease that is over already
		return nil
	}
	leaseEnd := (n.key.expires - max(o.extraLease, 0)).Truncate(time.Millisecond) // a deadline in Redis has no smaller unit
	if n.owner != nil && n.owner.Inside && o.clock() < leaseEnd {
		holder = n.owner
	}
	o.give(n, h)
	o.updateOwner()
	return holder
}

// handOver ends the ownership of h, because its Unlock succeeded. The lock need not be free: another process may be
// next.
func (o *Oracle) handOver(h *Holder) {
	if n := o.nodes[0]; o.admission != nil && n.owner == h {
		n.owner, n.key.expires = nil, 0
		o.updateOwner()
	}
}

// checkAdmitted reports that h was admitted although another process holds the lock, or although others could acquire
// it already.
func (o *Oracle) checkAdmitted(h, holder *Holder) {
	if by := h.TakenBy; by != nil {
		o.violate(OwnerOnly, trace.KeyDeleted, h, 0, i18n.Sprintf("%s's command freed the lock that %s was acquiring", by.Name, h.Name))
	}
	if holder != nil {
		o.violate(OwnerOnly, trace.Overlap, holder, o.ownerSince(holder), i18n.Sprintf("%s acquired the lock that %s holds", h.Name, holder.Name))
	}
}

// blockedByCrash reports whether no process can acquire the lock although it has no owner, because a process has crashed
// that was next, for example. What that has left behind may remain for one lease.
func (o *Oracle) blockedByCrash() bool {
	crashed := func(h *Holder) bool { return h.Dead && !o.longDead(h) }
	return o.admission != nil && !o.admission().Free && slices.ContainsFunc(o.holders, crashed)
}

// admissionState is the part of State for these locks. It has the time, because the data may contain times.
func (o *Oracle) admissionState() string {
	text := fmt.Sprintln("now", o.clock(), "ends", o.LeaseEnd())
	for _, h := range o.holders {
		switch {
		case h.Dead && !o.longDead(h):
			text += fmt.Sprintln(h.Name, "died", h.Died)
		case h.HadLock || h.TakenBy != nil:
			text += fmt.Sprintln(h.Name, h.HadLock, name(h.TakenBy))
		}
	}
	return text
}
