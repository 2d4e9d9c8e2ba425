package userlock

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/contract"
	"redislocklab/simulations/explorer"
	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/judge"
)

func TestEveryRuleHasItsOwnSchedule(t *testing.T) {
	names := map[string]string{}
	for _, stage := range simulations.Stages() {
		for _, rule := range contract.Rules(stage) {
			schedule := ruleSchedule(rule.Name)
			require.Regexp(t, `^rule:[\w-]+$`, schedule, "a shell must not change it")
			if other, found := names[schedule]; found {
				require.Equal(t, other, rule.Name)
			}
			names[schedule] = rule.Name
		}
	}
	for name := range solutionByRule {
		require.Contains(t, names, ruleSchedule(name))
	}
}

// Without sequences, only a rule finds the second holder of these locks.
func TestViolationOfRuleHasRunAndStage(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
	stages := map[string]string{"plain_delete": "2", "fails_open": "1"}
	together, err := BuildTogether(t.Context(), root, []Lock{{Folder: lockFolder("plain_delete")}, {Folder: lockFolder("fails_open")}})
	require.NoError(t, err)
	t.Cleanup(together.Remove)
	for folder, stage := range stages {
		lock := Lock{Folder: lockFolder(folder), Together: together, Offline: true, Bounds: explorer.Bounds{Expiries: noExpiry}}
		c := concludeLock(t, lock)
		violation := c.Violations[len(c.Violations)-1]
		require.Equal(t, judge.Exclusion, violation.Invariant, folder)
		require.Equal(t, stage, c.Solution(violation), folder)
		require.NotEmpty(t, violation.Transcript, folder)

		lock.Schedule = violation.Replay()
		again := concludeLock(t, lock).Last()
		require.Equal(t, violation.RuleName, again.RuleName, folder)
		require.Contains(t, again.Story, violation.Transcript, folder)
	}
}
