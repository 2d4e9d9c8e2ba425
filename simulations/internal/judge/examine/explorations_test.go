package examine

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
)

func TestNextBounds(t *testing.T) {
	type promises = []oracle.Invariant
	both := promises{oracle.OwnerOnly, oracle.NoOrphan}
	bounds := func(faults int, check, ignore promises) explorer.Bounds {
		return explorer.Bounds{Faults: faults, Check: check, Ignore: ignore}
	}
	for name, test := range map[string]struct {
		bounds    explorer.Bounds
		verdict   verdict.Verdict
		broken    oracle.Invariant
		schedule  string
		notFirst  bool
		next      explorer.Bounds
		continues bool
	}{
		"everything holds":                {bounds: bounds(1, both, nil), verdict: verdict.Holds},
		"too many schedules":              {bounds: bounds(1, both, nil), verdict: verdict.Stopped, next: bounds(0, both, nil), continues: true},
		"too many without a fault":        {bounds: bounds(0, both, nil), verdict: verdict.Stopped},
		"too many after a violation":      {bounds: bounds(1, both, nil), verdict: verdict.Stopped, notFirst: true},
		"a broken promise":                {bounds: bounds(1, both, nil), verdict: verdict.Broken, broken: oracle.OwnerOnly, next: bounds(1, promises{oracle.NoOrphan}, nil), continues: true},
		"the last promise":                {bounds: bounds(1, promises{oracle.NoOrphan}, nil), verdict: verdict.Broken, broken: oracle.NoOrphan},
		"another promise than those":      {bounds: bounds(1, both, nil), verdict: verdict.Broken, broken: oracle.Exclusion, schedule: "AB", next: bounds(1, both, promises{oracle.Exclusion}), continues: true},
		"the same again":                  {bounds: bounds(1, both, promises{oracle.Exclusion}), verdict: verdict.Broken, broken: oracle.Exclusion, schedule: "AB"},
		"a lock that does not work":       {bounds: bounds(1, both, nil), verdict: verdict.Broken, broken: oracle.Sound},
		"a lock that cannot be simulated": {bounds: bounds(1, both, nil), verdict: verdict.NotJudged},
	} {
		found := findings.Finding{Verdict: test.verdict, Invariant: test.broken, Run: &verdict.Report{Schedule: test.schedule}}
		next, continues := nextBounds(test.bounds, found, !test.notFirst)
		require.Equal(t, test.continues, continues, name)
		if continues {
			require.Equal(t, test.next, next, name)
		}
	}
}
