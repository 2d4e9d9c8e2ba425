package judge

import (
	"slices"
	"time"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/trace"
)

// MustKeep reports that the promise honest is broken if h has lost the lock that it uses. Only one of its own commands
// has failed, and it could have renewed the lease with the next one.
func (j *Judge) MustKeep(h *Holder) {
	j.Observe(nil)
	if j.owner != h || !h.Inside {
		j.violate(Honest, trace.NeedlessLoss, h, j.ownerSince(nil), i18n.Sprintf("%s has lost its lock, but it could reach Redis", h.Name))
	}
}

// MustExpire reports that the promise no-orphan is broken if h has crashed, and its lease ends more than limit later.
func (j *Judge) MustExpire(h *Holder, limit time.Duration) {
	j.Observe(nil)
	if j.owner == h && (j.LeaseEnd() == 0 || j.LeaseEnd() > h.Died+limit+j.extraLease+j.slack) {
		j.Require(NoOrphan)
		j.violate(NoOrphan, trace.OutlivesOwner, h, j.ownerSince(h), j.blocksFor(h))
	}
}

// CameBack reports that h has owned the lock again after its Unlock, and that a TTL has passed since.
func (j *Judge) CameBack(h *Holder) {
	j.NotReleased()
	j.violate(NoOrphan, trace.NotReleased, h, j.ownerSince(h), i18n.Sprintf("%s has released its lock, but has then created the key again", h.Name))
}

// MustOwn returns which of these processes owns the lock now; nil: none does. If that is the fault of the lock, it
// reports the promise that is broken. It is no fault if another process holds the lock rightly.
func (j *Judge) MustOwn(holders ...*Holder) *Holder {
	j.Observe(nil)
	owner := j.owner
	if slices.Contains(holders, owner) {
		return owner
	}
	if j.Broken() != nil {
		return nil
	}
	waits := slices.IndexFunc(holders, func(h *Holder) bool { return h.Waits })
	switch {
	case owner == nil && waits >= 0:
		j.Require(BoundedWait)
		j.violate(BoundedWait, trace.FreeTooLong, nil, j.ownerSince(nil), i18n.Sprintf("the lock is free, but %s still waits for it", holders[waits].Name))
	case owner == nil || owner.Inside || j.LeaseEnd() > 0 && j.LeaseEnd() <= j.clock()+Promptly:
	case j.longDead(owner):
		j.Require(NoOrphan)
		j.violate(NoOrphan, trace.HeldByDead, owner, j.ownerSince(owner), j.blocksFor(owner))
	case owner.Waits:
		j.lockedOut(owner)
	case !owner.Dead:
		j.Require(NoOrphan)
		j.violate(NoOrphan, trace.NotReleased, owner, j.ownerSince(owner), i18n.Sprintf("%s does not use its lock any more, but has not released it", owner.Name))
	}
	return nil
}
