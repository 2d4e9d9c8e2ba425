package articles

import (
	"fmt"
	"slices"
	"testing"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/embedded"
)

func TestVerdicts(t *testing.T) {
	for _, subject := range Subjects() {
		t.Run(subject.Name, func(t *testing.T) {
			runner := simulations.NewRunner(subject)
			for _, scenario := range simulations.Scenarios() {
				t.Run(scenario.Name, func(t *testing.T) {
					report := runner.Play(t, scenario)
					fmt.Fprint(t.Output(), report)
					report.Require(t, simulations.Expected(scenario.Name, subject.Name), scenario.About)
				})
			}
		})
	}
}

// The locks of the articles round their leases to seconds, which breaks no general rule. Their faults break some.
func TestGeneralRules(t *testing.T) {
	const taken, limit, cancelled = "false while another process holds it", "wait: time limit", "wait: cancelled"
	broken := map[string][]string{
		"article1/simple":        {taken}, // by its release, which deletes the lock of another process
		"article2/setnx-expire":  {taken},
		"article2/lua-acquire":   {taken},
		"article3/block-forever": {limit, cancelled},
		"article3/block-budget":  {cancelled},
	}
	for _, subject := range Subjects() {
		for _, rule := range contract.Rules(subject) {
			if rule.Kind != contract.General || slices.Contains(broken[subject.Name], rule.Name) {
				continue
			}
			t.Run(subject.Name+"/"+rule.Name, func(t *testing.T) {
				rule.Check(t, subject, contract.Errors{}, embedded.InBubble, func(f contract.Failure) { t.Error(f) })
			})
		}
	}
}
