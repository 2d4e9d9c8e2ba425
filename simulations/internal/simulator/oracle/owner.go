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
func (o *Oracle) Observe(by *Holder) {
	o.readKeys()
	o.compareKeys(by)
}

func (o *Oracle) readKeys() {
	for _, n := range o.nodes {
		n.latest = n.read(o.key)
	}
}

func (o *Oracle) compareKeys(by *Holder) {
	for _, n := range o.nodes {
		o.observe(n, n.latest, by)
	}
	o.checkHandoff()
}

// separateExpiry keeps by's command from being blamed for an expiry. In real time, a lease can expire between the
// observations before and after a command.
func (o *Oracle) separateExpiry(by *Holder) {
	for _, n := range o.nodes {
		inRealTime, leaseIsOver := o.slack > 0, 0 < n.key.expires && n.key.expires <= o.clock()
		if !inRealTime || !leaseIsOver || o.admission != nil {
			continue
		}
		switch n.changeTo(n.latest, by) {
		case overwritten, leaseChanged: // the command has found the lock free, so the expiry comes first
			o.observe(n, keyState{}, nil)
		case deleted, released: // the command may still have found the key, so the next observation records the expiry
			n.latest = n.key
		}
	}
}

func (o *Oracle) observe(n *node, now keyState, by *Holder) {
	keyOwner, owner := n.owner, o.owner
	var change keyChange
	if o.admission != nil {
		change = o.admissionChange(n, by)
	} else {
		change = n.changeTo(now, by)
		n.apply(change, now, by)
	}
	if n.owner != keyOwner {
		o.updateOwner()
	}
	if ended := owner != nil && o.owner != owner; ended && by == nil {
		o.Record(nil, trace.Event{Kind: trace.LeaseEnded})
	}
	o.checkChange(n, change, keyOwner, by)
	if owner != nil && o.owner != owner {
		o.ownershipEnded(owner, by)
	}
}

// checkChange checks what a command of by did to the key that owner had on one server.
func (o *Oracle) checkChange(n *node, change keyChange, owner, by *Holder) {
	if owner != nil && o.longDead(owner) {
		return // other processes may remove what it has left behind
	}
	switch change {
	case overwritten:
		o.violate(OwnerOnly, trace.KeyOverwritten, owner, o.ownerSince(owner), i18n.Sprintf("%s overwrote the lock that %s holds", by.Name, owner.Name))
	case leaseChanged:
		o.violate(OwnerOnly, trace.LeaseChanged, owner, o.ownerSince(owner), i18n.Sprintf("%s changed the lease of the lock that %s holds", by.Name, owner.Name))
	case expired:
		tooEarly := o.clock() < owner.asked+owner.TTL-min(time.Second, owner.TTL/2)
		if lease := o.clock() - owner.Acquired; owner.Inside && tooEarly && o.lateEpoch != o.epoch {
			o.violate(OwnerOnly, trace.ShortLease, owner, o.ownerSince(owner), i18n.Sprintf("%s's lease expired after %s, although its TTL was %s", owner.Name, trace.Seconds(lease), trace.Seconds(owner.TTL)))
		}
	case released:
		owner.GivesBack = true
	case deleted:
		owner.GivesBack = false
		if o.admission != nil && !owner.Inside { // perhaps it has given up its attempt: see Acquired
			owner.TakenBy = by
			return
		}
		text := i18n.Sprintf("%s deleted the lock that %s holds", by.Name, owner.Name)
		if o.admission != nil && o.admission().Data != "" {
			text = i18n.Sprintf("%s's command lets other processes acquire the lock that %s holds", by.Name, owner.Name)
		} else if n.copied == by {
			text = i18n.Sprintf("%s deleted the lock that %s holds: both use the same token", by.Name, owner.Name)
		}
		o.violate(OwnerOnly, trace.KeyDeleted, owner, o.ownerSince(owner), text)
	}
}

// ownershipEnded handles the end of an ownership: by a command of by, or by its lease if that is nil. The end of a lease
// is in the trace already.
func (o *Oracle) ownershipEnded(owner, by *Holder) {
	if by != owner {
		o.lost(owner)
	} else if owner.Has {
		owner.GaveBack, owner.Believes = o.clock()+owner.TTL, owner.Inside
	}
}

// ServerFault records a fault of the nth server, and what it left of the lock.
func (o *Oracle) ServerFault(nth int, what trace.Event) {
	n, owner := o.nodes[nth], o.owner
	n.restore(n.read(o.key))
	o.updateOwner()
	o.Record(nil, what)
	if owner != nil && o.owner != owner {
		o.lost(owner)
	}
	o.Observe(nil)
}

// KeyLost records that the servers have lost the lock's key. Unlike ServerFault, it leaves the owner time to notice that:
// see MustKnowOfLostKey.
func (o *Oracle) KeyLost() {
	for _, n := range o.nodes {
		n.restore(n.read(o.key))
	}
	o.updateOwner()
	o.Record(nil, trace.Event{Kind: trace.KeyLost})
}

// MustKnowOfLostKey reports that the promise told is broken if h still works long after KeyLost.
func (o *Oracle) MustKnowOfLostKey(h *Holder) {
	if !h.Inside {
		return
	}
	loss := 1 + slices.IndexFunc(o.trace, func(e trace.Event) bool { return e.Kind == trace.KeyLost })
	end := trace.Event{Kind: trace.StillWorks}
	for _, e := range o.trace[loss:] {
		if e.Actor == h.Name && e.Kind == trace.Carried {
			end.Command, end.Callers = e.Command, e.Callers
		}
	}
	o.Record(h, end)
	o.violate(Told, trace.LostKeyIgnored, h, loss, i18n.Sprintf("%s lost the lock but was not told", h.Name))
}

// updateOwner finds the process that owns the key on most servers. If it did not own the lock before,
// a new epoch begins.
func (o *Oracle) updateOwner() {
	keys := map[*Holder]int{}
	for _, n := range o.nodes {
		keys[n.owner]++
	}
	before := o.owner
	o.owner = nil
	for _, h := range o.holders {
		if keys[h] > len(o.nodes)/2 {
			o.owner = h
		}
	}
	if h := o.owner; h != nil && h != before {
		o.ownedSince = o.clock()
		o.epoch++
		h.Epoch, h.Acquired, h.asked = o.epoch, o.clock(), o.clock()
		if driver, ok := o.Driver.(attemptTimer); ok {
			h.asked = min(h.asked, driver.AttemptBegan(h))
		}
		h.Owned, h.HadLock, h.TakenBy = true, false, nil
		h.Lost, h.Knows, h.Has, h.GivesBack, h.GaveBack = false, false, false, false, 0
		o.maxFree = o.handoff
	}
}

// attemptTimer is a Driver that knows when a process began its current attempt to acquire the lock.
type attemptTimer interface{ AttemptBegan(*Holder) time.Duration }

// lost notes that h no longer owns the lock, although it did not release it.
func (o *Oracle) lost(h *Holder) {
	if h.GivesBack || h.hasLeft() {
		return
	}
	h.Lost = true
	judgedLater := o.trace.Has(trace.KeyLost) // such a run is only about the first holder: see MustKnowOfLostKey
	if h.Inside && !judgedLater && !o.Driver.Excuses(h) {
		o.violate(Told, trace.LossNotReported, h, o.ownerSince(h), i18n.Sprintf("%s lost the lock but was not told", h.Name))
	}
}

// longDead reports whether h has crashed, and every lease that it can have got until then should have ended.
func (o *Oracle) longDead(h *Holder) bool { return h.Dead && o.clock() > h.Died+h.TTL+o.extraLease }

// OrphanIsAlmostDue reports whether the owner has crashed and left a lease that lasts too long, but MustOwn cannot blame it
// yet, because up to slack is still missing from one TTL since the crash. It is always false on the simulated clock.
func (o *Oracle) OrphanIsAlmostDue() bool {
	h := o.owner
	if o.slack == 0 || h == nil || !h.Dead || o.endsPromptly() {
		return false
	}
	missing := h.Died + h.TTL + o.extraLease - o.clock()
	return 0 <= missing && missing <= o.slack
}

// endsPromptly reports whether the owner's lease expires so soon that a waiter may still acquire the lock in time.
func (o *Oracle) endsPromptly() bool { return o.LeaseEnd() > 0 && o.LeaseEnd() <= o.clock()+Promptly }

// Owner is the process that owns the lock; nil if it is free.
func (o *Oracle) Owner() *Holder { return o.owner }

// NextEnd is when the next lease ends on one of the servers; 0 if none does.
func (o *Oracle) NextEnd() (next time.Duration) {
	for _, n := range o.nodes {
		if end := n.key.expires; end > 0 && (next == 0 || end < next) {
			next = end
		}
	}
	return next
}

// LeaseEnd is when the owner no longer has the key on most servers; 0: never, or there is no owner.
func (o *Oracle) LeaseEnd() time.Duration {
	if o.owner == nil {
		return 0
	}
	const never time.Duration = math.MaxInt64
	var ends []time.Duration
	for _, n := range o.nodes {
		if n.owner == o.owner {
			ends = append(ends, cmp.Or(n.key.expires, never))
		}
	}
	slices.Sort(ends)
	if end := ends[len(ends)-len(o.nodes)/2-1]; end != never {
		return end
	}
	return 0
}

// MustKeep reports that the promise honest is broken if h has lost the lock that it uses. Only one of its own commands
// has failed, and it could have renewed the lease with the next one.
func (o *Oracle) MustKeep(h *Holder) {
	o.Observe(nil)
	if o.owner != h || !h.Inside {
		o.violate(Honest, trace.NeedlessLoss, h, o.ownerSince(nil), i18n.Sprintf("%s lost its lock even though it could reach Redis", h.Name))
	}
}

// MustExpire reports that the promise no-orphan is broken if h has crashed, and its lease ends more than limit later.
func (o *Oracle) MustExpire(h *Holder, limit time.Duration) {
	o.Observe(nil)
	if o.owner == h && (o.LeaseEnd() == 0 || o.LeaseEnd() > h.Died+limit+o.extraLease+o.slack) {
		o.Require(NoOrphan)
		o.violate(NoOrphan, trace.OutlivesOwner, h, o.ownerSince(h), o.blocksFor(h))
	}
}

// CameBack reports that h has owned the lock again after its Unlock, and that a TTL has passed since.
func (o *Oracle) CameBack(h *Holder) {
	o.NotReleased()
	o.violate(NoOrphan, trace.NotReleased, h, o.ownerSince(h), i18n.Sprintf("%s released its lock but then created the key again", h.Name))
}

// MustOwn returns which of these processes owns the lock now; nil: none does. If that is the fault of the lock, it
// reports the promise that is broken. It is no fault if another process holds the lock rightly.
func (o *Oracle) MustOwn(holders ...*Holder) *Holder {
	o.Observe(nil)
	owner := o.owner
	if slices.Contains(holders, owner) {
		return owner
	}
	if o.Broken() != nil {
		return nil
	}
	waits := slices.IndexFunc(holders, func(h *Holder) bool { return h.Waits })
	switch {
	case owner == nil && waits >= 0:
		o.Require(BoundedWait)
		o.violate(BoundedWait, trace.FreeTooLong, nil, o.ownerSince(nil), i18n.Sprintf("the lock is free, but %s is still waiting for it", holders[waits].Name))
	case owner == nil || owner.Inside || o.endsPromptly():
	case o.longDead(owner):
		o.Require(NoOrphan)
		o.violate(NoOrphan, trace.HeldByDead, owner, o.ownerSince(owner), o.blocksFor(owner))
	case owner.Waits:
		o.lockedOut(owner)
	case !owner.Dead:
		o.Require(NoOrphan)
		o.violate(NoOrphan, trace.NotReleased, owner, o.ownerSince(owner), i18n.Sprintf("%s no longer uses its lock but has not released it", owner.Name))
	}
	return nil
}
