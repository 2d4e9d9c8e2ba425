package userlock

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"time"

	"redislocklab/simulations/judge"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/preflight"
	"redislocklab/simulations/trace"
	"redislocklab/simulations/world"
)

// examine finds out what kind of lock this is: its methods, its promises, its key, its lease, and whether it has a watchdog.
func (s *session) examine() {
	subject := s.onServer()
	sample := subject.Sample()
	r := &s.results
	if r.Methods, r.Promises = methodsOf(sample), s.Bounds.Check; r.Promises == nil {
		r.Promises = judge.Promises(subject)
	}
	r.OnlyCrashes, s.traits.Notifies = judge.OnlyCrashes(subject, r.Promises), slices.Contains(r.Methods, "Context")
	if s.Program == "" {
		r.Ignored = otherMethods(sample, r.Methods)
	} else {
		locks.WithRedis(s.program.CheckTry)
	}
	first := s.runTrial(trial{method: "TryLock", ttl: firstTTL})
	r.Key, s.unusable = s.recordKeys(first.held, first.free), first.problem
	s.measureLease(first.held[r.Key])
	s.findWatchdog()
	r.Renews, r.RealTime = s.traits.Renews, s.RealTime
}

// measureLease lets the judge use the lease that the lock really sets. first is that for firstTTL.
func (s *session) measureLease(first time.Duration) {
	tolerance := time.Millisecond
	if s.Program != "" { // it may send the end of the lease, by its own clock
		tolerance = 200 * time.Millisecond
	}
	second := s.runTrial(trial{method: "TryLock", ttl: secondTTL}).held[s.results.Key]
	rule := leaseRuleOf(first, second, tolerance)
	if rule.leaseOf == nil && (first-firstTTL).Abs() <= tolerance && second > 0 && (second-secondTTL).Abs() > time.Second {
		s.results.Unseen = fmt.Sprintf("Longer TTLs: for %s, the lease is %s.", trace.Seconds(secondTTL), trace.Seconds(second))
	}
	if rule.leaseOf == nil || s.Program == "" && preflight.Check(s.t, s.subject).Admission != nil { // then the TTL of its key is not its lease
		return
	}
	s.subject.Lease, s.traits.Constant, s.results.Lease = rule.leaseOf, rule.constant, rule.sentence
}

// longestWatch is how long the judge waits in real time for the first renewal of a program.
const longestWatch = 30 * time.Second

// findWatchdog finds the methods after which the lock sends commands by itself.
func (s *session) findWatchdog() {
	watch := trial{ttl: world.TTL, work: 4 * s.subject.LeaseOf(world.TTL)} // a watchdog may be too late
	if s.Program != "" {
		const late = time.Second // on a busy machine
		watch = trial{ttl: leaseOfTest, work: min(s.subject.LeaseOf(leaseOfTest)+late, longestWatch)}
	}
	for _, watch.method = range []string{"TryLock", "Lock"} {
		if !slices.Contains(s.results.Methods, watch.method) {
			continue
		}
		renewal := s.runTrial(watch).renewal
		if renewal != "" {
			s.traits.Renews = append(s.traits.Renews, watch.method)
		}
		if s.Program != "" && watch.method == "TryLock" {
			s.RealTime = cmp.Or(s.RealTime, renewal)
		}
	}
	if s.Program == "" && slices.Contains(s.traits.Renews, "TryLock") {
		watch.method, watch.brief = "TryLock", true
		s.results.BoundToContext = s.runTrial(watch).renewal == ""
	}
	if s.Program != "" && s.traits.Renews == nil && s.subject.LeaseOf(leaseOfTest) > longestWatch {
		s.results.Unseen = fmt.Sprintf("A watchdog that first renews the lease after more than %s.", longestWatch)
	}
}

// methodsOf returns the names of the methods that the judge calls.
func methodsOf(lock locks.Locker) []string {
	methods := []string{"TryLock", "Unlock"}
	if _, ok := lock.(locks.Waiter); ok {
		methods = append(methods, "Lock")
	}
	if _, ok := lock.(locks.LossNotifier); ok {
		methods = append(methods, "Context")
	}
	if _, ok := lock.(locks.Fencer); ok {
		methods = append(methods, "FencingToken")
	}
	return methods
}

// otherMethods returns the names of the remaining exported methods.
func otherMethods(lock locks.Locker, called []string) (others []string) {
	if lock == nil {
		return nil
	}
	for method := range reflect.TypeOf(lock).Methods() {
		if !slices.Contains(called, method.Name) {
			others = append(others, method.Name)
		}
	}
	return others
}
