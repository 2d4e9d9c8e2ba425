package userlock

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/judge/examine"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/ui/drawing"
)

func TestProgressSaysThatALongerTTLTakesLonger(t *testing.T) {
	for _, race := range races.All() {
		r := examine.Results{Judged: findings.Judged{Findings: []findings.Finding{{Race: race.Name, OnServer: true}}, Choice: findings.TTLChoice{TTL: time.Second}}}
		require.Equal(t, race.Name, currentStep(r).Race)
		r.Choice.TTL = 10 * time.Second
		title := currentStep(r).Title()
		require.Regexp(t, race.Name+".* longer .*10s", title)
		require.Less(t, drawing.Width("In progress: "+title+" …"), 80)

		r.Choice.TTL, r.ConstantLease = time.Second, time.Second
		require.Equal(t, race.Name, currentStep(r).Race)
		r.ConstantLease = 10 * time.Second
		title = currentStep(r).Title()
		require.Regexp(t, race.Name+".* longer .*lease of 10s", title)
		require.Less(t, drawing.Width("In progress: "+title+" …"), 80)
	}
}
