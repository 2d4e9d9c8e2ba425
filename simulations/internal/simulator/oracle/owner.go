package oracle

import (
	"cmp"
	"math"
	"slices"
	"time"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
)

// The owner of the lock follows from what Redis holds, never from what a lock reports: on each server
// (server.go) it is the process whose command created the key, and overall the one that owns most of
// them.

// Observe compares the keys with the last observation. by is the process whose command was just
// carried out; nil if there was none: then a key that is gone has expired.
func (j *Judge) Observe(by *Holder) {
	j.readKeys()
	j.compareKeys(by)
}

func (j *Judge) readKeys() {
	for _, n := range j.nodes {
		n.latest = n.read(j.key)
	}
}

func (j *Judge) compareKeys(by *Holder) {
	for _, n := range j.nodes {
		j.observe(n, n.latest, by)
	}
	j.checkHandoff()
}

// separateExpiry keeps by's command from being blamed for an expiry. In real time, a lease can expire between the
// observations before and after a command.
func (j *Judge) separateExpiry(by *Holder) {
	for _, n := range j.nodes {
		inRealTime, leaseIsOver := j.slack > 0, 0 < n.key.expires && n.key.expires <= j.clock()
		if !inRealTime || !leaseIsOver || j.admission != nil {
			continue
		}
		switch n.changeTo(n.latest, by) {
		case overwritten, leaseChanged: // the command has found the lock free, so the expiry comes first
			j.observe(n, keyState{}, nil)
		case deleted, released: // the command may still have found the key, so the next observation records the expiry
			n.latest = n.key
		}
	}
}

func (j *Judge) observe(n *node, now keyState, by *Holder) {
	keyOwner, owner := n.owner, j.owner
	var change keyChange
	if j.admission != nil {
		change = j.admissionChange(n, by)
	} else {
		change = n.changeTo(now, by)
		n.apply(change, now, by)
	}
	if n.owner != keyOwner {
		j.updateOwner()
	}
	if ended := owner != nil && j.owner != owner; ended && by == nil {
		j.Record(nil, trace.Event{Kind: trace.LeaseEnded})
	}
	j.judgeChange(n, change, keyOwner, by)
	if owner != nil && j.owner != owner {
		j.ownershipEnded(owner, by)
	}
}

// judgeChange judges what a command of by did to the key that owner had on one server.
func (j *Judge) judgeChange(n *node, change keyChange, owner, by *Holder) {
	if owner != nil && j.longDead(owner) {
		return // other processes may remove what it has left behind
	}
	switch change {
	case overwritten:
		j.violate(OwnerOnly, trace.KeyOverwritten, owner, j.ownerSince(owner), i18n.Sprintf("%s overwrote the lock that %s holds", by.Name, owner.Name))
	case leaseChanged:
		j.violate(OwnerOnly, trace.LeaseChanged, owner, j.ownerSince(owner), i18n.Sprintf("%s changed the lease of the lock that %s holds", by.Name, owner.Name))
	case expired:
		tooEarly := j.clock() < owner.asked+owner.TTL-min(time.Second, owner.TTL/2)
		if lease := j.clock() - owner.Acquired; owner.Inside && tooEarly && j.lateEpoch != j.epoch {
			j.violate(OwnerOnly, trace.ShortLease, owner, j.ownerSince(owner), i18n.Sprintf("%s's lease expired after %s, although its TTL was %s", owner.Name, trace.Seconds(lease), trace.Seconds(owner.TTL)))
		}
	case released:
		owner.GivesBack = true
	case deleted:
		owner.GivesBack = false
		if j.admission != nil && !owner.Inside { // perhaps it has given up its attempt: see Acquired
			owner.TakenBy = by
			return
		}
		text := i18n.Sprintf("%s deleted the lock that %s holds", by.Name, owner.Name)
		if j.admission != nil && j.admission().Data != "" {
			text = i18n.Sprintf("%s's command lets other processes acquire the lock that %s holds", by.Name, owner.Name)
		} else if n.copied == by {
			text = i18n.Sprintf("%s deleted the lock that %s holds: both use the same token", by.Name, owner.Name)
		}
		j.violate(OwnerOnly, trace.KeyDeleted, owner, j.ownerSince(owner), text)
	}
}

// ownershipEnded handles the end of an ownership: by a command of by, or by its lease if that is nil. The end of a lease
// is in the trace already.
func (j *Judge) ownershipEnded(owner, by *Holder) {
	if by != owner {
		j.lost(owner)
	} else if owner.Has {
		owner.GaveBack, owner.Believes = j.clock()+owner.TTL, owner.Inside
	}
}

// ServerFault records a fault of the nth server, and what it left of the lock.
func (j *Judge) ServerFault(nth int, what trace.Event) {
	n, owner := j.nodes[nth], j.owner
	n.restore(n.read(j.key))
	j.updateOwner()
	j.Record(nil, what)
	if owner != nil && j.owner != owner {
		j.lost(owner)
	}
	j.Observe(nil)
}

// updateOwner finds the process that owns the key on most servers. If it did not own the lock before,
// a new epoch begins.
func (j *Judge) updateOwner() {
	keys := map[*Holder]int{}
	for _, n := range j.nodes {
		keys[n.owner]++
	}
	before := j.owner
	j.owner = nil
	for _, h := range j.holders {
		if keys[h] > len(j.nodes)/2 {
			j.owner = h
		}
	}
	if h := j.owner; h != nil && h != before {
		j.ownedSince = j.clock()
		j.epoch++
		h.Epoch, h.Acquired, h.asked = j.epoch, j.clock(), j.clock()
		if driver, ok := j.Driver.(attemptTimer); ok {
			h.asked = min(h.asked, driver.AttemptBegan(h))
		}
		h.Owned, h.HadLock, h.TakenBy = true, false, nil
		h.Lost, h.Knows, h.Has, h.GivesBack, h.GaveBack = false, false, false, false, 0
		j.maxFree = j.handoff
	}
}

// attemptTimer is a Driver that knows when a process began its current attempt to acquire the lock.
type attemptTimer interface{ AttemptBegan(*Holder) time.Duration }

// lost notes that h no longer owns the lock, although it did not release it.
func (j *Judge) lost(h *Holder) {
	if h.GivesBack || h.hasLeft() {
		return
	}
	h.Lost = true
	if h.Inside && !j.Driver.Excuses(h) {
		j.violate(Told, trace.LossNotReported, h, j.ownerSince(h), i18n.Sprintf("%s lost the lock but was not told", h.Name))
	}
}

// longDead reports whether h has crashed, and every lease that it can have got until then should have ended.
func (j *Judge) longDead(h *Holder) bool { return h.Dead && j.clock() > h.Died+h.TTL+j.extraLease }

// Owner is the process that owns the lock; nil if it is free.
func (j *Judge) Owner() *Holder { return j.owner }

// NextEnd is when the next lease ends on one of the servers; 0 if none does.
func (j *Judge) NextEnd() (next time.Duration) {
	for _, n := range j.nodes {
		if end := n.key.expires; end > 0 && (next == 0 || end < next) {
			next = end
		}
	}
	return next
}

// LeaseEnd is when the owner no longer has the key on most servers; 0: never, or there is no owner.
func (j *Judge) LeaseEnd() time.Duration {
	if j.owner == nil {
		return 0
	}
	const never time.Duration = math.MaxInt64
	var ends []time.Duration
	for _, n := range j.nodes {
		if n.owner == j.owner {
			ends = append(ends, cmp.Or(n.key.expires, never))
		}
	}
	slices.Sort(ends)
	if end := ends[len(ends)-len(j.nodes)/2-1]; end != never {
		return end
	}
	return 0
}

// MustKeep reports that the promise honest is broken if h has lost the lock that it uses. Only one of its own commands
// has failed, and it could have renewed the lease with the next one.
func (j *Judge) MustKeep(h *Holder) {
	j.Observe(nil)
	if j.owner != h || !h.Inside {
		j.violate(Honest, trace.NeedlessLoss, h, j.ownerSince(nil), i18n.Sprintf("%s lost its lock even though it could reach Redis", h.Name))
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
	j.violate(NoOrphan, trace.NotReleased, h, j.ownerSince(h), i18n.Sprintf("%s released its lock but then created the key again", h.Name))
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
	endsPromptly := j.LeaseEnd() > 0 && j.LeaseEnd() <= j.clock()+Promptly
	switch {
	case owner == nil && waits >= 0:
		j.Require(BoundedWait)
		j.violate(BoundedWait, trace.FreeTooLong, nil, j.ownerSince(nil), i18n.Sprintf("the lock is free, but %s is still waiting for it", holders[waits].Name))
	case owner == nil || owner.Inside || endsPromptly:
	case j.longDead(owner):
		j.Require(NoOrphan)
		j.violate(NoOrphan, trace.HeldByDead, owner, j.ownerSince(owner), j.blocksFor(owner))
	case owner.Waits:
		j.lockedOut(owner)
	case !owner.Dead:
		j.Require(NoOrphan)
		j.violate(NoOrphan, trace.NotReleased, owner, j.ownerSince(owner), i18n.Sprintf("%s no longer uses its lock but has not released it", owner.Name))
	}
	return nil
}
