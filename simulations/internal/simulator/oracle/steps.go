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

// What follows can be judged only where each step is chosen, as by the explorer: there it is known what
// a process is about to do.

// Step judges the state after a step. ready reports whether a process has a step to take, over whether
// its program has ended.
func (j *Judge) Step(ready, over func(*Holder) bool) {
	j.checkHandoff()
	if j.owner == nil || j.leftBehind() {
		return
	}
	switch h := j.owner; {
	case h.Dead:
		if j.LeaseEnd() == 0 || j.LeaseEnd() > h.Died+h.TTL+j.extraLease {
			j.violate(NoOrphan, trace.OutlivesOwner, h, j.ownerSince(h), j.blocksFor(h))
		}
	case h.Inside || h.LostOne || ready(h): // it may still release the lock, or learn that it has it
	case over(h):
		j.violate(NoOrphan, trace.NotReleased, h, j.ownerSince(h), i18n.Sprintf("%s finished without releasing its lock", h.Name))
	case h.Waits && j.clock()-j.ownedSince > Promptly:
		j.violate(NoOrphan, trace.OwnKey, h, j.ownerSince(h), i18n.Sprintf("%s is locked out by its own key", h.Name))
	}
}

// blocksFor says how long the lock of h, which has crashed, blocks other processes.
func (j *Judge) blocksFor(h *Holder) string {
	switch {
	case j.LeaseEnd() == 0 && j.admission != nil:
		return i18n.Sprintf("%s crashed, and its lock is still not free after its TTL of %s", h.Name, trace.Seconds(h.TTL))
	case j.LeaseEnd() == 0:
		return i18n.Sprintf("%s crashed, and its lock never expires", h.Name)
	}
	return i18n.Sprintf("%s crashed, and its lock stays for %s although its TTL was %s", h.Name, trace.Seconds(j.LeaseEnd()-h.Died), trace.Seconds(h.TTL))
}

// NextCheck is when Step must be called again, if nothing happens until then; 0: it need not be.
func (j *Judge) NextCheck() time.Duration {
	if next := j.ownedSince + Promptly + time.Millisecond; j.owner != nil && j.owner.Waits && next > j.clock() {
		return next
	}
	return 0
}

// Endless ends a run that does not end by itself, although no promise says that it must.
func (j *Judge) Endless() {
	for _, h := range j.holders {
		if h.Waits && j.clock() > h.BudgetEnd {
			j.Require(BoundedWait)
			j.stillWaiting(h)
			return
		}
	}
	j.Require(Sound)
	if driver, ok := j.Driver.(hangFinder); ok && j.Broken() == nil {
		if h, method := driver.HangingCall(); h != nil {
			at := max(j.last().At, j.clock().Truncate(time.Second)) // a timeline has no room for "613.333s"
			j.recordAt(at, h, trace.Event{Kind: trace.Busy, Call: method})
			j.violate(Sound, trace.EndlessCall, h, 0, i18n.Sprintf("%s's %s never returns", h.Name, method))
			return
		}
	}
	j.violate(Sound, trace.EndlessCall, nil, 0, i18n.Text("a call never returns or never stops sending commands"))
}

// hangFinder is a Driver that can tell which call keeps a run from ending. h is nil if it does not know.
type hangFinder interface {
	HangingCall() (h *Holder, method string)
}

// NotReleased reports that all programs have ended, and a TTL has passed since. The lock must be free.
func (j *Judge) NotReleased() {
	if h := j.owner; h != nil {
		j.violate(NoOrphan, trace.NeverExpires, h, j.ownerSince(h), i18n.Sprintf("%s finished, and its lock outlives its TTL", h.Name))
	} else if j.admission != nil && !j.admission().Free {
		j.violate(NoOrphan, trace.NeverExpires, nil, 0, i18n.Text("no process holds the lock, yet none can acquire it"))
	}
}

// StillSends reports that the program of h has ended, and its lock has a command to send.
func (j *Judge) StillSends(h *Holder) {
	j.violate(NoOrphan, trace.SendsAfterEnd, h, 0, i18n.Sprintf("%s finished, but its lock still sends commands", h.Name))
}

// State is what the judge knows and Redis does not hold, as text: two judges with the same State decide
// alike from then on. writers are the processes that may still write to the resource.
func (j *Judge) State(writers []*Holder) string {
	ago := func(at time.Duration) time.Duration {
		if at < 0 {
			return -1
		}
		return j.clock() - at
	}
	owned := time.Duration(-1)
	if j.owner != nil && j.owner.Waits {
		owned = j.ownedSince
	}
	text := fmt.Sprintln("owner", name(j.owner), ago(owned), "free", j.free.total, j.maxFree, "written", j.lastWriter > 0)
	if j.owner != nil && j.lateEpoch == j.epoch {
		text += "left behind\n"
	}
	if j.admission != nil {
		text += j.admissionState()
	}
	slices.SortFunc(writers, func(h, other *Holder) int { return cmp.Or(h.Epoch-other.Epoch, strings.Compare(h.Name, other.Name)) })
	for _, h := range writers { // in the order of their acquisitions
		if h.Epoch > 0 {
			text += fmt.Sprintln(h.Name, cmp.Compare(h.Epoch, j.lastWriter))
		}
	}
	return text
}
