// Package oracle decides who owns the lock, from what Redis holds, and which promises are broken. Begin with oracle.go; then
// calls.go (what the locks report), server.go (what Redis holds), owner.go (who owns the lock, and who must in a race),
// admission.go (locks whose key does not show the owner), handoff.go, steps.go (the explorer's checks), record.go, holder.go,
// promises.go and orphan_excuse.go.
//
// # Who holds the lock
//
// The oracle does not take a lock's word for who owns it: the owner is the process whose command created the key. If the key does
// not show the owner, for example because its value is a deadline, the oracle checks on a copy of the data whether a new process
// could acquire the lock. A process is in the critical section from the moment when its lock reports success until it unlocks,
// crashes, or is told of a loss.
//
// # Adding a promise
//
//  1. Add a constant and its description to promises.go, and say in Promises which methods a lock must have to make it.
//  2. Call violate where the oracle can detect the violation, after the event has been recorded, with a conflict from
//     trace/conflict.go. holder.go has what the oracle stores about each process.
//  3. If the promise depends on state that appears neither in the keys nor in the history of a process, add this state to
//     Oracle.State. Otherwise, the explorer merges states that are different.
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

// Oracle watches one lock: its key on one or several servers, and the processes that use it.
type Oracle struct {
	Driver Driver

	clock   func() time.Duration // since the start of the run
	slack   time.Duration        // how much later than its time limit a wait may end
	key     string
	nodes   []*node
	holders []*Holder
	trace   trace.Trace

	about        []Invariant // a violation of these ends the run; the first is that of the scenario
	violations   []Violation
	orphanExcuse OrphanExcuse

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
	extraLease time.Duration    // see UseAdmission
}

// Driver tells the oracle what only the scheduler of the processes knows.
type Driver interface {
	Hesitates(*Holder) bool // whether the process has a command to send, and others run first
	Excuses(*Holder) bool   // whether the process may stay in the critical section after a loss: its lock cannot reach it
}

// New returns an oracle for a key on some servers; the run began at start. A violation of one of the
// promises ends the run, and the trace marks it. The first promise is that of the scenario.
func New(key string, start time.Time, slack time.Duration, servers []Redis, about []Invariant) *Oracle {
	o := &Oracle{
		clock: func() time.Duration { return time.Since(start) },
		slack: slack, key: key, about: about, maxFree: Promptly, handoff: Promptly, trace: make(trace.Trace, 0, 16),
	}
	for _, s := range servers {
		o.nodes = append(o.nodes, &node{Redis: s, start: start, owners: map[string]*Holder{}})
	}
	return o
}

// Watch adds a process that uses the lock.
func (o *Oracle) Watch(h *Holder) { o.holders = append(o.holders, h) }

// ExcuseDelays accepts violations of these promises that only delay a process, by one lease at most.
func (o *Oracle) ExcuseDelays(promises []Invariant, lease time.Duration) {
	o.excused = append(o.excused, promises...)
	if slices.Contains(promises, BoundedWait) {
		o.maxFree, o.handoff = lease+Promptly, lease+Promptly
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
func (o *Oracle) violate(what Invariant, conflict trace.ConflictKind, h *Holder, against int, text string) {
	known := slices.ContainsFunc(o.violations, func(v Violation) bool { return v.Invariant == what })
	excused := slices.Contains(o.excused, what) || what == NoOrphan && o.orphanExcuse.Covers(o.trace, name(h))
	if known || excused && slices.Contains(delays, conflict) {
		return
	}
	if conflict != "" && slices.Contains(o.about, what) {
		o.trace = o.trace[:o.lastIndex()+1]
		o.last().SetConflict(trace.Conflict{Kind: conflict, Process: name(h)}, against)
	}
	o.violations = append(o.violations, Violation{what, text, o.clock()})
}

// Require makes a violation of a promise end the run, whatever the run is about.
func (o *Oracle) Require(what Invariant) {
	if !slices.Contains(o.about, what) {
		o.about = append(slices.Clone(o.about), what)
	}
}

// Broken is the violation that ended the run; nil if there is none.
func (o *Oracle) Broken() *Violation {
	for i, v := range o.violations {
		if slices.Contains(o.about, v.Invariant) {
			return &o.violations[i]
		}
	}
	return nil
}

// Violations are the first violation of each promise, including those that do not end the run.
func (o *Oracle) Violations() []Violation { return o.violations }

// Unsound ends the run, because the lock does not work at all.
func (o *Oracle) Unsound(why string) {
	o.Require(Sound)
	o.violate(Sound, "", nil, 0, why)
}

// End checks what is certain only at the end of the run.
func (o *Oracle) End() {
	o.Observe(nil)
	for _, h := range o.holders {
		if h.Waits && o.clock() > h.BudgetEnd+o.slack {
			o.stillWaiting(h)
		}
	}
}

func (o *Oracle) stillWaiting(h *Holder) {
	o.violate(BoundedWait, trace.StillWaiting, h, 0, i18n.Sprintf("%s is still waiting, but its timeout expired at %s", h.Name, trace.Seconds(h.BudgetEnd)))
}
