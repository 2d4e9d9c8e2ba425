package articles

import (
	"fmt"
	"testing"

	"redislocklab/simulations"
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
