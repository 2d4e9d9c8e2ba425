package userlock

import (
	"reflect"
	"slices"

	"redislocklab/simulations/internal/races"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/locks"
)

// examine finds out what kind of lock this is: its methods, its promises, its key, and whether it has a watchdog.
func (s *session) examine() {
	subject := s.onServer()
	sample := subject.Sample()
	r := &s.results
	if r.Methods, r.Promises = methodsOf(sample), s.Bounds.Check; r.Promises == nil {
		r.Promises = judge.Promises(subject)
	}
	r.OnlyCrashes = judge.OnlyCrashes(subject, r.Promises)
	if s.Program == "" {
		r.Ignored, r.Key = otherMethods(sample, r.Methods), s.findKeys()
		s.traits = races.TraitsOf(s.t, s.subject, s.simulation())
	} else {
		s.traits.Notifies = slices.Contains(r.Methods, "Context")
		s.examineProgram()
	}
	r.Renews = s.traits.Renews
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
