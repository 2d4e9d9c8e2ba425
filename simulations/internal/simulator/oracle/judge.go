// Package oracle decides who owns the lock, from what Redis holds, and which promises are broken. Begin with judge.go;
// then calls.go (what the locks report), server.go (what Redis holds), owner.go (who owns the lock, and who must in a
// race), admission.go (locks whose key does not show the owner), handoff.go, steps.go (what only the explorer can judge),
// record.go, holder.go and promises.go.
//
// # Who holds the lock
//
// The judge does not take a lock's word for who owns it: the owner is the process whose command created the key. If the key does
// not show the owner, for example because its value is a deadline, the judge checks on a copy of the data whether a new process
// could acquire the lock. A process is in the critical section from the moment when its lock reports success until it unlocks,
// crashes, or is told of a loss.
//
// # Adding a promise
//
//  1. Add a constant and its description to promises.go, and say in Promises which methods a lock must have to make it.
//  2. Call violate where the judge can detect the violation, after the event has been recorded, with a conflict from
//     trace/conflict.go. holder.go has what the judge stores about each process.
//  3. If the promise depends on state that appears neither in the keys nor in the history of a process, add this state to
//     Judge.State. Otherwise, the explorer merges states that are different.
//  4. Add a lock that breaks the promise to one of the lists that explorer/lock_variants_test.go combines, or to
//     explorer/mutants_list_test.go.
//  5. Say which locks make the promise in simulations/docs/races.md, in both languages, and add it to conclusion/consequence.go and
//     conclusion/diagnosis.go. To test it in exercise 5, add it to everyPromise in workshop/list.go.
//  6. Run make docs, and the tests of explorer, lab and the judge.
package oracle

import (
	"slices"
	"time"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
)

// Judge watches one lock: its key on one or several servers, and the processes that use it.
type Judge struct {
	Driver Driver

	clock   func() time.Duration // since the start of the run
	slack   time.Duration        // how much later than its time limit a wait may end
	key     string
	nodes   []*node
	holders []*Holder
	trace   trace.Trace

	about              []Invariant // a violation of these ends the run; the first is that of the scenario
	violations         []Violation
	ignoresLostReplies bool

	owner      *Holder       // the process that owns the key on most servers
	ownedSince time.Duration // and is running
	epoch      int           // counts the acquisitions
	lastWriter int           // the newest epoch that wrote to the resource
	fence      int64         // the newest fencing token that the resource has seen
	free       freeTime
	excused    []Invariant   // see ExcuseDelays
	maxFree    time.Duration // how long the lock may be free
	handoff    time.Duration // the same, unless a wake-up was lost

	lateEpoch int // the last epoch whose key a late request has left behind

	admission  func() Admission // nil: the key shows the owner
	extraLease time.Duration    // see JudgeByAdmission
}

// Driver tells the judge what only the scheduler of the processes knows.
type Driver interface {
	Hesitates(*Holder) bool // whether the process has a command to send, and others run first
	Excuses(*Holder) bool   // whether the process may stay in the critical section after a loss: its lock cannot reach it
}

// New returns a judge of a key on some servers; the run began at start. A violation of one of the
// promises ends the run, and the trace marks it. The first promise is that of the scenario.
func New(key string, start time.Time, slack time.Duration, servers []Redis, about []Invariant) *Judge {
	j := &Judge{
		clock: func() time.Duration { return time.Since(start) },
		slack: slack, key: key, about: about, maxFree: Promptly, handoff: Promptly, trace: make(trace.Trace, 0, 16),
	}
	for _, s := range servers {
		j.nodes = append(j.nodes, &node{Redis: s, start: start, owners: map[string]*Holder{}})
	}
	return j
}

// Watch adds a process that uses the lock.
func (j *Judge) Watch(h *Holder) { j.holders = append(j.holders, h) }

// IgnoreLostReplies lets a key stay until its TTL if its owner never learned of it, or has lost a reply.
func (j *Judge) IgnoreLostReplies() { j.ignoresLostReplies = true }

// mustRelease reports whether h was told that it holds the lock, and has lost no reply.
func (j *Judge) mustRelease(h *Holder) bool {
	had := func(kind trace.Kind) bool {
		return slices.ContainsFunc(j.trace, func(e trace.Event) bool { return e.Actor == name(h) && e.Kind == kind })
	}
	return had(trace.Entered) && !had(trace.ReplyLost)
}

// ExcuseDelays accepts violations of these promises that only delay a process, by one lease at most.
func (j *Judge) ExcuseDelays(promises []Invariant, lease time.Duration) {
	j.excused = append(j.excused, promises...)
	if slices.Contains(promises, BoundedWait) {
		j.maxFree, j.handoff = lease+Promptly, lease+Promptly
	}
}

// delays are the conflicts that only delay a process, if no other conflict follows.
var delays = []trace.ConflictKind{
	trace.OwnKey, trace.NotReleased, trace.WaitTooLong, trace.GaveUpEarly, trace.FalseLoss, trace.NeedlessLoss, trace.ReleaseDenied,
}

// IsCrashConflict reports whether a run ends with a lock that outlives a crash for too long.
func IsCrashConflict(run trace.Trace) bool {
	crashConflicts := []trace.ConflictKind{trace.OutlivesOwner, trace.HeldByDead, trace.NeverExpires}
	return len(run) > 0 && slices.Contains(crashConflicts, run[len(run)-1].Conflict.Kind)
}

// violate records that the last event breaks a promise. The conflict concerns h, if that is not nil, and
// the event number against, if that is not 0. Only the first violation of each promise counts.
func (j *Judge) violate(what Invariant, conflict trace.ConflictKind, h *Holder, against int, text string) {
	known := slices.ContainsFunc(j.violations, func(v Violation) bool { return v.Invariant == what })
	excused := slices.Contains(j.excused, what) || what == NoOrphan && j.ignoresLostReplies && !j.mustRelease(h)
	if known || excused && slices.Contains(delays, conflict) {
		return
	}
	if conflict != "" && slices.Contains(j.about, what) {
		j.trace = j.trace[:j.lastIndex()+1]
		j.last().SetConflict(trace.Conflict{Kind: conflict, Process: name(h)}, against)
	}
	j.violations = append(j.violations, Violation{what, text, j.clock()})
}

// Require makes a violation of a promise end the run, whatever the run is about.
func (j *Judge) Require(what Invariant) {
	if !slices.Contains(j.about, what) {
		j.about = append(slices.Clone(j.about), what)
	}
}

// Broken is the violation that ended the run; nil if there is none.
func (j *Judge) Broken() *Violation {
	for i, v := range j.violations {
		if slices.Contains(j.about, v.Invariant) {
			return &j.violations[i]
		}
	}
	return nil
}

// Violations are the first violation of each promise, including those that do not end the run.
func (j *Judge) Violations() []Violation { return j.violations }

// Unsound ends the run, because the lock does not work at all.
func (j *Judge) Unsound(why string) {
	j.Require(Sound)
	j.violate(Sound, "", nil, 0, why)
}

// End judges what is certain only at the end of the run.
func (j *Judge) End() {
	j.Observe(nil)
	for _, h := range j.holders {
		if h.Waits && j.clock() > h.BudgetEnd+j.slack {
			j.stillWaiting(h)
		}
	}
}

func (j *Judge) stillWaiting(h *Holder) {
	j.violate(BoundedWait, trace.StillWaiting, h, 0, i18n.Sprintf("%s is still waiting, but its timeout expired at %s", h.Name, trace.Seconds(h.BudgetEnd)))
}
