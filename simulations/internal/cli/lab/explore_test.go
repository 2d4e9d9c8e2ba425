package lab

import (
	"bytes"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/check/game"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/testlevel"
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

func TestExploreRandomSchedules(t *testing.T) {
	text := newLab(t).run(exitStatus(1), "explore", "1", "", "", "", "1ns")
	require.Contains(t, text, "BROKEN  owner-only")
	require.Contains(t, text, "make replay STAGE=1 SCHEDULE=")

	text = newLab(t).run(nil, "explore", "5", "", "", "1", "1ns")
	require.Contains(t, text, "64 runs")
	require.Contains(t, text, "faults: 1")
	require.NotContains(t, text, "holds")
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

// If a race breaks a promise of a lock, an exploration that holds says what it has checked, or what it left out.
func TestExplorationsDoNotContradictRaces(t *testing.T) {
	for _, lock := range simulations.Stages()[2:] { // the explorer breaks the first two
		explored := describeExploration(verdict.Report{Verdict: verdict.Holds}, lock, explorer.Bounds{Faults: 1})
		for _, race := range simulations.Scenarios() {
			run := simulations.Play(t, race, lock)
			if run.Verdict != verdict.Broken || !slices.Contains(oracle.Promises(lock), run.Violation.Invariant) {
				continue
			}
			if race.OwnServers {
				require.Contains(t, oneLine(explored), "no Redis "+race.Name+" was tried", lock.Name)
				continue
			}
			require.Equal(t, oracle.NoOrphan, run.Violation.Invariant, "%s on %s", race.Name, lock.Name)
			require.Contains(t, explored, noOrphanMeans(), "%s on %s", race.Name, lock.Name)
			require.Contains(t, oneLine(run.String()), "Recovery from a lost reply is optional", "%s on %s", race.Name, lock.Name)
		}
	}
}

// A lock that can't wait may be locked out by its own key, whichever promises are selected, and the output says so.
func TestNameOfNoOrphanSaysWhatIsChecked(t *testing.T) {
	testlevel.Long(t)
	for _, lock := range simulations.Stages()[:3] {
		for _, checked := range [][]oracle.Invariant{
			oracle.Promises(lock), {oracle.NoOrphan}, {oracle.NoOrphan, oracle.OwnerOnly}, {oracle.OwnerOnly, oracle.NoOrphan, oracle.Told},
		} {
			run := explorer.Replay(t, lock, explorer.Bounds{Faults: 1, Check: checked}, "ArA")
			lockedOut := run.Verdict == verdict.Broken && run.Trace[len(run.Trace)-1].Conflict.Kind == trace.OwnKey
			require.False(t, lockedOut, "the selection of promises changes what no-orphan means")
			bounds := explorer.Bounds{OrphanExcuse: oracle.ExcuseOf(lock)}
			require.Contains(t, promiseNames(findings.Finding{Bounds: &bounds}, checked...), "no-orphan (except lost replies and TryLock errors)", lock.Name)
		}
	}
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		half := i18n.Lookup(oracle.CrashHalf)
		require.Contains(t, lab.run(nil, "explore", "3", "", "", "1"), half)
		require.NotContains(t, lab.run(nil, "explore", "4"), half)
	})
}

func TestStagesBeforeTheFourthOmitTheSecondHalf(t *testing.T) {
	const secondHalf = `except lost replies|is optional|can wait also|不含响应丢失|可以不保证|还保证`
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		require.NotRegexp(t, secondHalf, lab.run(nil, "explore", "3"))
		for _, stage := range simulations.Stages()[:3] {
			run, err := lab.playRace("crash-before-expire", stage.Name)
			require.NoError(t, err)
			require.NotRegexp(t, secondHalf, run.Promise()+run.Sentence())
		}
	})
}

// The help of the game calls a lost reply a win only if it wins.
func TestGameWinsWhatItsHelpSays(t *testing.T) {
	const secondHalf = "a lost reply does not lock out"
	for _, stage := range []string{"1", "2"} {
		lab := newLab(t)
		lab.In = strings.NewReader("?\nara\n")
		lost := oneLine(lab.run(exitStatus(game.Left), "play", stage))
		require.NotContains(t, lost, secondHalf)
		require.Contains(t, lost, "owner-only or no-orphan (type")
		require.Contains(t, lost, "no-orphan: "+oracle.CrashHalf)

		lab.In = strings.NewReader("?\nara\n")
		selected := oneLine(lab.run(exitStatus(game.Left), "play", stage, "PROMISES=no-orphan"))
		require.Contains(t, selected, "- no-orphan: "+oracle.CrashHalf)
	}
}
