package explorer

import (
	"regexp"

	"redislocklab/simulations/internal/faults"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/schedule"
	"redislocklab/simulations/world"
)

// Package internal/schedule defines the notation. The schedule of a lock has one kind of tick, and no failover.
const tick = schedule.Tick

var lockSchedule = regexp.MustCompile(`^([A-D][2-9]?[` + schedule.FaultLetters + `]?|t|x[2-9]?)*$`)

// FaultStep is a fault that a schedule can inject at a command.
type FaultStep = schedule.FaultStep

// FaultSteps lists the faults in the order in which an exploration tries them.
func FaultSteps() []FaultStep {
	var steps []FaultStep
	for _, f := range faults.AtSteps {
		steps = append(steps, FaultStep{Letter: f.Letter, Fault: world.Fault(f.ID), Effect: i18n.Lookup(f.Effect)})
	}
	return steps
}

// ParseSchedule returns the steps of a schedule, or an error if the string is not a schedule.
func ParseSchedule(text string) ([]string, error) {
	return schedule.Split(text), checkSchedule(text)
}

func checkSchedule(text string) error {
	if !lockSchedule.MatchString(text) {
		return i18n.Errorf("%q is no schedule: it has steps like A, A2, Ac, B, t (simulations/docs/races.md)", schedule.Abbreviate(text))
	}
	return nil
}

// ActorsIn returns how many processes a schedule names, and at least 2.
func ActorsIn(schedule string) int {
	n := 2
	for _, name := range schedule {
		if 'A' <= name && name <= 'Z' {
			n = max(n, int(name-'A')+1)
		}
	}
	return n
}
