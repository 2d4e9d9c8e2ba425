package races

import (
	"testing"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/sequences"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/preflight"
	"redislocklab/simulations/verdict"
)

// Simulation runs races on one lock, with the simulated clock.
type Simulation struct {
	subject locks.Subject
	traits  Traits
	runner  *simulations.Runner
}

// NewSimulation does not run the lock yet.
func NewSimulation(subject locks.Subject, traits Traits) *Simulation {
	return &Simulation{subject, traits, simulations.NewRunner(subject)}
}

// Play checks the promise of the race, and also the given ones. A sequence of calls checks all.
func (s *Simulation) Play(t *testing.T, race Race, also ...judge.Invariant) verdict.Report {
	if race.Calls == "" {
		return s.runner.Play(t, race.For(s.traits), also...)
	}
	if said := preflight.Check(t, s.subject).Said; said != nil {
		return *said
	}
	report, err := sequences.Replay(t, s.subject, sequences.DefaultBounds(), race.Calls)
	if err != nil {
		t.Fatal(err)
	}
	report.Schedule = "" // the name of the race repeats it
	return report
}
