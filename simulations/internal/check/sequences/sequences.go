// Package sequences tries short sequences of calls on a lock, the shortest first. The calls do not overlap; package
// explorer tries the interleavings.
//
// Start with Explore in this file. steps.go has the steps, and next_steps.go says which can follow a sequence.
// conventions.go learns what the lock offers in its plainest use, and rules.go and orphans.go demand the same in the others.
// run.go executes one sequence, with the calls of object.go and the connections of process.go; late.go holds
// requests back, scripts.go empties the script cache, and idle.go lets a year pass. record.go makes the trace of a run,
// and outcome.go its result.
//
// # Steps
//
// Many bugs need a certain history, such as acquiring again after a loss. In a schedule such as Seq:a1.try,cut,a1.unlock,
// a1 and a2 are lock objects of process A with the same name, a3 has another name, and b1 belongs to process B.
//
//	try, unlock   The object calls TryLock or Unlock.
//	lock          It calls Lock, with a timeout of less than a lease.
//	try-long      It calls TryLock with a longer TTL.
//	lock-late     It waits in Lock until b1 releases the lock, after almost a lease.
//	-lost         All requests of the call are lost, as in a1.try-lost.
//	-noreply      The first reply of the call is lost, as in a1.unlock-noreply.
//	-readonly     Redis answers the writes and scripts of TryLock or Lock with READONLY.
//	-oom          It answers the first of them with OOM.
//	unlock-resent The client resends the first write of Unlock, and the first copy arrives after the next step.
//	unlock-late   That write times out instead, and arrives after the next step.
//	renewal-late  The same happens to the next renewal of process A.
//	almost, wait  Almost a lease passes, or two leases pass.
//	cut           Process A cannot reach Redis for more than a lease.
//	errors        Redis answers the writes and scripts of A with READONLY for more than a lease.
//	noscript      Redis forgets its scripts and keeps its keys, as after a failover.
//	year          A year passes while no object holds the lock.
//	new           The same processes continue with new objects and names.
//
// # Rules
//
// Two callers never rely on the lock at once, a free lock is granted, and Unlock frees it. A success promises a whole
// lease, even if an earlier call has lost its reply and left a key. A new key must not inherit the longer TTL of an
// earlier call. A caller may repeat a failed Unlock, but need not, so a watchdog must not keep the lock
// after one. A late release must not delete a later acquisition, so each one needs its own owner token. A late renewal
// must not bring a released lock back. An error reply is not a success. After NOSCRIPT, a lock must load its script
// again or send the text. A lock may be reentrant without extending its lease, allow only one use of an object, or end
// its watchdog with the context.
//
// # Limits
//
// A sequence has up to four steps and at most one fault, which is in process A; with FAULTS=0, it has none. Of those with
// four steps, only some are tried, with at most two unusual things, such as a fault and a second object. The judge stops
// after 80,000 commands, and names the length that it has reached. A lock that polls is slowed to 20 commands per lease.
// A call must return within ten leases. If TryLock is still retrying by then, for a lock that a watchdog keeps, the
// sequence is not judged.
//
// The steps unlock-resent, -readonly, -oom and noscript only follow ordinary calls of a1 and b1. The first is only tried
// with a client that resends, and the last with a lock that sends EVALSHA. An Unlock that gets NOSCRIPT must reload the
// script before it returns. A lock that leaves this to a later call is reported like one that never reloads it.
//
// READONLY and OOM fail a whole script, whereas Redis fails the write inside it. So a script passes even if it takes the
// error that redis.pcall returns for a success.
//
// A holder never asks again with another TTL. So a reentrant lock passes even if an inner call with a shorter TTL cuts
// the outer lease short.
//
// Only one call overtakes a late request. So a lock that uses its owner token again can pass if that call cannot acquire
// it: because a watchdog has kept the old key, or because the lock demands another Unlock first. The judge's race
// late-unlock covers those. A transaction is never late, only lost. The timeline shows a late release with the client's read
// timeout, but the lock does not see that time pass, so an owner token that is made from the time can repeat. The text of
// the violation says so.
//
// The year moves a lock's own clock only for a Go lock that has fencing tokens and runs nothing while it is idle. Otherwise, only
// Redis's clock jumps, so a fencing token that looks like a timestamp may repeat. A repeating timer gets a day at most.
package sequences

import (
	"slices"
	"testing"

	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/locks"
)

// Bounds limit the sequences.
type Bounds struct {
	Length      int                // steps of the longest sequence
	Faults      int                // in one sequence
	OneObject   bool               // each process has one lock object, and so one name
	OwnClock    bool               // the lock's clock is not the simulated one, so a pause after errors may never end
	Check       []oracle.Invariant // nil: all promises. Sound is always checked
	MaxCommands int                // limits the work, whatever the speed of the computer; 0: no limit
}

// DefaultBounds returns bounds whose limit few locks reach.
func DefaultBounds() Bounds { return Bounds{Length: 4, Faults: 1, MaxCommands: 80_000} }

// Result is a report whose Schedules counts the sequences.
type Result struct {
	verdict.Report
	Length int // the sequences of up to so many steps have been tried
}

// Explore reports the worst violation within the bounds, and of equal ones the shortest. Its Schedule is for Replay. The
// verdict is NotOffered if the lock does not even work in its plainest use.
//
// progress may be nil. It is called before each sequence, with the verdict so far and the string of that sequence as
// Schedule, because the lock may end the process. If it returns false, the search stops.
func Explore(t *testing.T, subject locks.Subject, bounds Bounds, progress func(soFar Result) bool) Result {
	t.Helper()
	if progress == nil {
		progress = func(Result) bool { return true }
	}
	s := &search{t: t, subject: subject, bounds: bounds, progress: progress, worst: outcome{severity: harmless}}
	s.result.Verdict = verdict.Holds
	var aboutFaults []func(*run)
	if bounds.Faults > 0 {
		aboutFaults = append(aboutFaults, (*run).learnHashes, (*run).learnResending)
	}
	if failed := s.learn(aboutFaults...); failed != nil {
		return Result{Report: *failed}
	}
	s.tryAll()
	return s.soFar()
}

// Replay runs the sequence that a Schedule describes. It returns an error if the lock cannot take these steps.
func Replay(t *testing.T, subject locks.Subject, bounds Bounds, schedule string) (verdict.Report, error) {
	t.Helper()
	steps, err := parse(schedule)
	if err != nil {
		return verdict.Report{}, err
	}
	if err := steps.requireMethods(subject); err != nil {
		return verdict.Report{}, err
	}
	s := &search{t: t, subject: subject, bounds: bounds}
	if failed := s.learn(); failed != nil {
		return *failed, nil
	}
	return s.execute(steps).report(), nil
}

// search is the state of Explore.
type search struct {
	t           *testing.T
	subject     locks.Subject
	bounds      Bounds
	progress    func(Result) bool
	conventions conventions

	result Result  // without the violation
	worst  outcome // of all runs
	over   bool
}

// tryAll extends each sequence by each step that can follow it.
func (s *search) tryAll() {
	var short []sequence
	candidates := extend(nil, s.newRun(nil).nextSteps())
	for length := 1; length <= s.bounds.Length; length++ {
		var longer []sequence
		for _, steps := range candidates {
			found := s.try(steps)
			if s.over {
				return
			}
			longer = append(longer, extend(steps, found.next)...)
			if length <= roundLength && found.next != nil {
				short = append(short, steps)
			}
		}
		s.result.Length, candidates = length, longer
	}
	s.tryRounds(short)
}

func extend(steps sequence, next []*step) (longer []sequence) {
	for _, step := range next {
		longer = append(longer, append(slices.Clip(steps), step))
	}
	return longer
}

// try runs a sequence unless the search is over, and keeps its outcome if that is the worst.
func (s *search) try(steps sequence) outcome {
	soFar := s.result
	soFar.Schedule = steps.String()
	if s.worst.severity < unjudged {
		soFar.Verdict = verdict.Broken
	}
	exhausted := s.bounds.MaxCommands > 0 && s.result.Commands >= s.bounds.MaxCommands
	if s.over || exhausted || !s.progress(soFar) {
		s.result.Verdict, s.over = verdict.Stopped, true
		return outcome{severity: harmless}
	}
	found := s.execute(steps)
	s.result.Schedules++
	if found.severity < s.worst.severity {
		s.worst = found
	}
	s.over = found.severity == twoHolders || found.final
	return found
}

// soFar returns the worst outcome with the numbers of the search.
func (s *search) soFar() Result {
	result := s.result
	if s.worst.severity != harmless {
		result.Report = s.worst.report()
	}
	result.Schedules, result.Runs, result.Commands = s.result.Schedules, s.result.Schedules, s.result.Commands
	return result
}

// roundLength is the length of the sequences that are also tried one after the other.
const roundLength = 2

// tryRounds runs sequences in the same processes, so that each one finds the package variables as the earlier ones have
// left them. If that breaks a rule, it removes the rounds that are not needed.
func (s *search) tryRounds(rounds []sequence) {
	if s.subject.As == nil || s.bounds.OneObject || !s.conventions.names || len(rounds) == 0 { // there are no such variables
		return
	}
	before := s.worst.severity
	found := s.try(join(rounds))
	if found.severity >= before || found.final {
		return
	}
	for size := len(rounds) / 2; size > 0; size /= 2 {
		for i := 0; i < len(rounds); {
			fewer := slices.Concat(rounds[:i], rounds[min(i+size, len(rounds)):])
			if shorter := s.execute(join(fewer)); shorter.severity == found.severity {
				rounds, s.worst = fewer, shorter
			} else {
				i += size
			}
		}
	}
}

func join(rounds []sequence) (steps sequence) {
	for i, round := range rounds {
		if i > 0 {
			steps = append(steps, newRound)
		}
		steps = append(steps, round...)
	}
	return steps
}
