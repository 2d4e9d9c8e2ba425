package contract

import (
	"slices"
	"testing"

	"redislocklab/simulations"
	"redislocklab/simulations/embedded"
	"redislocklab/simulations/locks"
)

// The stages are correct locks of another design than the answers, so they show that these rules do not ask for too much.
func TestStagesKeepTheRulesOfTheExercises(t *testing.T) {
	for _, stage := range simulations.Stages() {
		rules := ExerciseRules(stage)
		if _, notifies := stage.Sample().(locks.LossNotifier); notifies {
			rules = slices.Concat(rules, HandoffRules(), RenewalRules())
		}
		for _, rule := range rules {
			t.Run(stage.Name+"/"+rule.Name, func(t *testing.T) {
				rule.Check(t, stage, Errors{}, embedded.InBubble, func(f Failure) { t.Errorf("%s\n%s", f, f.Transcript) })
			})
		}
	}
}
