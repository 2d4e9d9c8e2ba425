package oracle

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
)

// What follows can be checked only where each step is chosen, as by the explorer: there it is known what
// a process is about to do.

// Step checks the state after a step. ready reports whether a process has a step to take, over whether
// its program has ended.
func (o *Oracle) Step(ready, over func(*Holder) bool) {
	o.checkHandoff()
	if o.owner == nil || o.leftBehind() {
		return
	}
	switch h := o.owner; {
	case h.Dead:
		if o.LeaseEnd() == 0 || o.LeaseEnd() > h.Died+h.TTL+o.extraLease {
			o.violate(NoOrphan, trace.OutlivesOwner, h, o.ownerSince(h), o.blocksFor(h))
		}
	case h.Inside || h.LostOne || ready(h): // it may still release the lock, or learn that it has it
	case over(h):
		o.violate(NoOrphan, trace.NotReleased, h, o.ownerSince(h), i18n.Sprintf("%s finished without releasing its lock", h.Name))
	case h.Waits && o.clock()-o.ownedSince > Promptly:
		o.violate(NoOrphan, trace.OwnKey, h, o.ownerSince(h), i18n.Sprintf("%s is locked out by its own key", h.Name))
	}
}

// blocksFor says how long the lock of h, which has crashed, blocks other processes.
func (o *Oracle) blocksFor(h *Holder) string {
	switch {
	case o.LeaseEnd() == 0 && o.admission != nil:
		return i18n.Sprintf("%s crashed, and its lock is still not free after its TTL of %s", h.Name, trace.Seconds(h.TTL))
	case o.LeaseEnd() == 0:
		return i18n.Sprintf("%s crashed, and its lock never expires", h.Name)
	}
	return i18n.Sprintf("%s crashed, and its lock stays for %s although its TTL was %s", h.Name, trace.Seconds(o.LeaseEnd()-h.Died), trace.Seconds(h.TTL))
}

// NextCheck is when Step must be called again, if nothing happens until then; 0: it need not be.
func (o *Oracle) NextCheck() time.Duration {
	if next := o.ownedSince + Promptly + time.Millisecond; o.owner != nil && o.owner.Waits && next > o.clock() {
		return next
	}
	return 0
}

// Endless ends a run that does not end by itself, although no promise says that it must.
func (o *Oracle) Endless() {
	for _, h := range o.holders {
		if h.Waits && o.clock() > h.BudgetEnd {
			o.Require(BoundedWait)
			o.stillWaiting(h)
			return
		}
	}
	o.Require(Sound)
	if driver, ok := o.Driver.(hangFinder); ok && o.Broken() == nil {
		if h, method := driver.HangingCall(); h != nil {
			at := max(o.last().At, o.clock().Truncate(time.Second)) // a timeline has no room for "613.333s"
			o.recordAt(at, h, trace.Event{Kind: trace.Busy, Call: method})
			o.violate(Sound, trace.EndlessCall, h, 0, i18n.Sprintf("%s's %s never returns", h.Name, method))
			return
		}
	}
	o.violate(Sound, trace.EndlessCall, nil, 0, i18n.Text("a call never returns or never stops sending commands"))
}

// hangFinder is a Driver that can tell which call keeps a run from ending. h is nil if it does not know.
type hangFinder interface {
	HangingCall() (h *Holder, method string)
}

// NotReleased reports that all programs have ended, and a TTL has passed since. The lock must be free.
func (o *Oracle) NotReleased() {
	if h := o.owner; h != nil {
		o.violate(NoOrphan, trace.NeverExpires, h, o.ownerSince(h), i18n.Sprintf("%s finished, and its lock outlives its TTL", h.Name))
	} else if o.admission != nil && !o.admission().Free {
		o.violate(NoOrphan, trace.NeverExpires, nil, 0, i18n.Text("no process holds the lock, yet none can acquire it"))
	}
}

// StillSends reports that the program of h has ended, and its lock has a command to send.
func (o *Oracle) StillSends(h *Holder) {
	o.violate(NoOrphan, trace.SendsAfterEnd, h, 0, i18n.Sprintf("%s finished, but its lock still sends commands", h.Name))
}

// State is what the oracle knows and Redis does not hold, as text: two oracles with the same State decide
// alike from then on. writers are the processes that may still write to the resource.
func (o *Oracle) State(writers []*Holder) string {
	ago := func(at time.Duration) time.Duration {
		if at < 0 {
			return -1
		}
		return o.clock() - at
	}
	owned := time.Duration(-1)
	if o.owner != nil && o.owner.Waits {
		owned = o.ownedSince
	}
	text := fmt.Sprintln("owner", name(o.owner), ago(owned), "free", o.free.total, o.maxFree, "written", o.lastWriter > 0)
	if o.owner != nil && o.lateEpoch == o.epoch {
		text += "left behind\n"
	}
	if o.admission != nil {
		text += o.admissionState()
	}
	slices.SortFunc(writers, func(h, other *Holder) int { return cmp.Or(h.Epoch-other.Epoch, strings.Compare(h.Name, other.Name)) })
	for _, h := range writers { // in the order of their acquisitions
		if h.Epoch > 0 {
			text += fmt.Sprintln(h.Name, cmp.Compare(h.Epoch, o.lastWriter))
		}
	}
	return text
}
