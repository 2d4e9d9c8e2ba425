package lab

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/explorer"
	"redislocklab/simulations/game"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/trace"
	"redislocklab/simulations/verdict"
)

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

// If a race breaks a promise of a lock, an exploration that holds says what it has checked, or what it left out.
func TestExplorationsDoNotContradictRaces(t *testing.T) {
	for _, lock := range simulations.Stages()[2:] { // the explorer breaks the first two
		explored := describeExploration(verdict.Report{Verdict: verdict.Holds}, lock, explorer.Bounds{Faults: 1})
		for _, race := range simulations.Scenarios() {
			run := simulations.Play(t, race, lock)
			if run.Verdict != verdict.Broken || !slices.Contains(judge.Promises(lock), run.Violation.Invariant) {
				continue
			}
			if race.OwnServers {
				require.Contains(t, oneLine(explored), "no "+race.Name+" of Redis was tried", lock.Name)
				continue
			}
			require.Equal(t, judge.NoOrphan, run.Violation.Invariant, "%s on %s", race.Name, lock.Name)
			require.Contains(t, explored, noOrphanMeans(), "%s on %s", race.Name, lock.Name)
			require.Contains(t, oneLine(run.String()), "Only locks that can wait promise this half", "%s on %s", race.Name, lock.Name)
		}
	}
}

// The output names the half of no-orphan exactly if the explorer ignores a process that is locked out by its own key.
func TestNameOfNoOrphanSaysWhatIsChecked(t *testing.T) {
	testlevel.Normal(t)
	for _, lock := range simulations.Stages()[:3] {
		for _, checked := range [][]judge.Invariant{
			judge.Promises(lock), {judge.NoOrphan}, {judge.NoOrphan, judge.OwnerOnly}, {judge.OwnerOnly, judge.NoOrphan, judge.Told},
		} {
			run := explorer.Replay(t, lock, explorer.Bounds{Faults: 1, Check: checked}, "ArA")
			lockedOut := run.Verdict == verdict.Broken && run.Trace[len(run.Trace)-1].Conflict.Kind == trace.OwnKey
			names := judge.Names(checked, judge.OnlyCrashes(lock, checked))
			require.Equal(t, lockedOut, slices.Contains(names, "no-orphan"), "%s, %s", lock.Name, checked)
		}
	}
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		half := i18n.Lookup(judge.CrashHalf)
		require.Contains(t, lab.run(nil, "explore", "3", "", "", "1"), half)
		require.NotContains(t, lab.run(nil, "explore", "4"), half)
	})
}

func TestStagesBeforeTheFourthOmitTheSecondHalf(t *testing.T) {
	const secondHalf = `crashes only|half|can wait also|仅限崩溃|部分|还保证`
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
		require.Contains(t, lost, "owner-only or no-orphan;")
		require.Contains(t, lost, "no-orphan: "+judge.CrashHalf)

		lab.In = strings.NewReader("?\nara\n")
		won := oneLine(lab.run(nil, "play", stage, "PROMISES=no-orphan"))
		require.Contains(t, won, secondHalf)
	}
}
