package lab

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/explorer"
	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/verdict"
)

func TestReplayRepeatsTheRunOfExplore(t *testing.T) {
	text := newLab(t).run(exitStatus(1), "explore", "2")
	require.Contains(t, text, "make replay STAGE=2 SCHEDULE=AAAtBA\n")
	story := text[strings.Index(text, "  clock"):strings.Index(text, "  BROKEN")]
	require.Contains(t, newLab(t).run(nil, "replay", "2", "AAAtBA")+"\n", story, "a replay must print the same run")
}

func TestExploreHolds(t *testing.T) {
	for _, args := range [][]string{{"3", "3", "2"}, {"3", "", "", "1"}, {"4"}, {"5", "2", "0", "0"}} {
		text := newLab(t).run(nil, append([]string{"explore"}, args...)...)
		require.Contains(t, text, "\n  holds   owner-only")
		require.Contains(t, oneLine(text), limits)
	}
}

// A schedule may not name all processes of its run.
func TestReplayCommandSetsActors(t *testing.T) {
	stage := simulations.Stages()[0]
	for _, test := range []struct {
		actors         int
		schedule, want string
	}{
		{2, "AAtBA", "make replay STAGE=1 SCHEDULE=AAtBA"},
		{3, "AAtBC", "make replay STAGE=1 SCHEDULE=AAtBC"},
		{3, "AAtBA", "make replay STAGE=1 SCHEDULE=AAtBA ACTORS=3"},
		{1, "A", "make replay STAGE=1 SCHEDULE=A ACTORS=1"},
	} {
		require.Equal(t, test.want, replayCommand(stage, explorer.Bounds{Actors: test.actors}, test.schedule, ""))
	}
	for _, actors := range []string{"", "2", "3", "4"} {
		require.Contains(t, newLab(t).run(nil, "replay", "1", "AAtBA", actors), "BROKEN")
	}
}

// The short explorations that the warning recommends must end.
func TestWarnOfDuration(t *testing.T) {
	testlevel.Long(t)
	subject, bounds, err := parseExploration(arguments{stage: "quorum"})
	require.NoError(t, err)
	require.Contains(t, warnOfDuration(subject, bounds), "make explore STAGE=quorum EXPIRIES=0\n")
	require.NotContains(t, newLab(t).run(nil, "explore", "quorum", "2", "0"), "make explore", "it needs no warning")
	bounds.Faults = 1
	require.Contains(t, warnOfDuration(subject, bounds), "Ctrl-C")
	subject.Counts = false
	require.Contains(t, warnOfDuration(subject, bounds), " ACTORS=1 EXPIRIES=0\n")
	require.Empty(t, warnOfDuration(simulations.Stages()[2], bounds))
}

func TestErrorShortensALongSchedule(t *testing.T) {
	for _, schedule := range []string{strings.Repeat("A", 5000), strings.Repeat("y", 5000)} {
		err := newLab(t).Run([]string{"replay", "2", schedule}, false)
		require.ErrorContains(t, err, strings.Repeat(schedule[:1], 40)+"…")
		require.Less(t, len(err.Error()), 200)
	}
}

func TestExplorationCanBeStopped(t *testing.T) {
	subject, bounds, err := parseExploration(arguments{stage: "5", actors: "3", expiries: "2", faults: "2"})
	require.NoError(t, err)
	report := explorer.ExploreWhile(t, subject, bounds, func(soFar verdict.Report) bool {
		require.Equal(t, verdict.Stopped, soFar.Verdict)
		return false
	})
	require.Equal(t, verdict.Stopped, report.Verdict)
	require.Positive(t, report.Schedules)
	require.Contains(t, describeExploration(report, subject, bounds), "stopped")
}

func TestExplorationShowsProgress(t *testing.T) {
	var terminal bytes.Buffer
	lab := &Lab{Progress: &terminal}
	proceed := lab.untilInterrupted(time.Now().Add(-time.Minute))
	require.True(t, proceed(verdict.Report{Schedules: 1234567, States: 1000}))
	require.Contains(t, terminal.String(), "1,234,567 schedules, 1,000 states")
}
