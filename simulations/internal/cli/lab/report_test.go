package lab

import (
	"bytes"
	"cmp"
	"html"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/cli/report"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/ui/commands"
)

// The page about a lock opens with its violation, and shows the lines that cause it.
func TestReportLock(t *testing.T) {
	testlevel.Long(t)
	page := func(folder string) report.Page {
		lab := labWithBuiltStages(t)
		lock, err := parseLock(arguments{lock: folder, actors: "2", expiries: "1", faults: "0"})
		require.NoError(t, err)
		judged, err := lab.runLock(lock)
		require.NoError(t, err)
		page := lab.lockPage(lock, lock.Conclude(judged))
		lab.requireValidCommands(page)
		return page
	}

	broken := page("stage2_owner_token")
	require.Equal(t, "stage2_owner_token: BROKEN: owner-only, exclusion (two holders)", broken.Title)
	require.Contains(t, strings.Join(broken.Summary, "\n"), "make stage3")
	require.Len(t, broken.Highlights, 2)
	require.Equal(t, "late-unlock", broken.Highlights[1].Runs[0].Race)
	require.Equal(t, "schedule=AAAtBA&lock=stage2_owner_token", broken.Highlights[0].Address())
	require.Equal(t, "release", broken.Highlights[0].Runs[0].Functions()[0].Name)

	holds := page("stage3_lua")
	require.Equal(t, "stage3_lua: holds", holds.Title)
	require.Empty(t, holds.Highlights)
	require.Regexp(t, `Tested: [1-9]\d* races\.`, holds.Summary[2])
	require.NotEmpty(t, holds.Runs())
	replayed := 0
	for _, run := range broken.Runs() {
		if run.Lock == "stage3_lua" && (run.Race == "gc-pause" || run.Race == "last-moment") {
			output := labWithBuiltStages(t).run(nil, shellWords(run.Again)[1:]...)
			require.Contains(t, output, run.Name()+": holds", run.Again)
			replayed++
		}
	}
	require.Equal(t, 2, replayed)

	panics := page(brokenAtOnce(t))
	require.Contains(t, panics.Title, "BROKEN: sound")
	require.Len(t, panics.Undrawn, 1)
	require.Contains(t, panics.Undrawn[0].Text, "no locks today")
}

// requireValidCommands checks that the lab can parse each command on a page and knows the race and the lock that it names.
// It returns the number of commands.
func (l testLab) requireValidCommands(page report.Page) int {
	t := l.T
	var text bytes.Buffer
	require.NoError(t, page.Write(&text))
	found := regexp.MustCompile(`<code>make ([^<]+)</code>`).FindAllStringSubmatch(text.String(), -1)
	for _, match := range found {
		line := html.UnescapeString(match[1])
		command, values, err := commands.Parse(shellWords(line))
		require.NoError(t, err, line)
		args := nameArguments(command, values)
		if command.Name == "race" {
			_, err = simulations.FindScenario(args.race, beyond.Rows())
			require.NoError(t, err, line)
			_, err = simulations.FindSubject(args.stage, subjects())
			require.NoError(t, err, line)
			continue
		}
		lock, err := parseLock(args)
		require.NoError(t, err, line)
		if !filepath.IsAbs(lock.Folder) {
			lock.Folder = filepath.Join(cmp.Or(l.Dir, l.Root), lock.Folder)
		}
		require.DirExists(t, lock.Folder, line)
		if command.Name == "replay-lock" && !commands.IsSchedule(args.run) {
			_, err = races.Find(args.run)
			require.NoError(t, err, line)
		}
	}
	return len(found)
}

// shellWords splits a command at the spaces outside single quotes and removes the quotes.
func shellWords(line string) (words []string) {
	for _, word := range regexp.MustCompile(`('[^']*'|\S)+`).FindAllString(line, -1) {
		words = append(words, strings.ReplaceAll(word, "'", ""))
	}
	return words
}

// The lab runs in the lock's folder here, so a stage's name alone is not a valid LOCK.
func TestReportHasAValidCommandForEveryRace(t *testing.T) {
	run := simulations.Play(t, simulations.Scenarios()[0], simulations.Stages()[2]) // any run will do
	var judged findings.Judged
	for _, race := range races.All() {
		judged.Findings = append(judged.Findings, findings.Finding{Race: race.Name, Verdict: run.Verdict, Run: &run})
	}
	lab, lock := newLab(t), userlock.Lock{Folder: "."}
	lab.Dir = filepath.Join(lab.Root, "stage1_setnx")
	checked := lab.requireValidCommands(lab.lockPage(lock, lock.Conclude(judged)))
	require.Greater(t, checked, 2*len(races.All()))
}

// Stage 3 holds in long-work only because its work is short.
func TestReportComparesAWatchdogWithStage5(t *testing.T) {
	run := simulations.Play(t, simulations.Scenarios()[1], simulations.Stages()[0]) // any run with a violation
	judged := findings.Judged{
		Renews: []string{"TryLock"}, Promises: []oracle.Invariant{oracle.OwnerOnly},
		Findings: []findings.Finding{{Race: "long-work", Verdict: run.Verdict, Invariant: oracle.OwnerOnly, Run: &run}},
	}
	lock := userlock.Lock{Folder: "mine"}
	page := newLab(t).lockPage(lock, lock.Conclude(judged))
	require.Equal(t, "stage5_renewal", page.Highlights[0].Runs[1].Lock)
}

// brokenAtOnce returns the folder of a lock that panics in every call.
func brokenAtOnce(t *testing.T) string {
	folder := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, "lock.go"), []byte(`package lock

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"
)

type Lock struct{}

func New(redis.UniversalClient, string) *Lock { return &Lock{} }

func (*Lock) TryLock(context.Context, time.Duration) (bool, error) { panic("no locks today") }

func (*Lock) Unlock(context.Context) error { return nil }
`), 0o644))
	return folder
}

func TestPageSaysWhatEachSearchChecked(t *testing.T) {
	first, second := explorer.Bounds{Faults: 1}, explorer.Bounds{Actors: 3}
	c := conclusion.Conclusion{Folder: "mine", Explorations: []findings.Finding{
		{Bounds: &first, Checked: []oracle.Invariant{oracle.OwnerOnly, oracle.NoOrphan}, Verdict: verdict.Holds, Schedules: 5},
		{Bounds: &second, Checked: []oracle.Invariant{oracle.NoOrphan}, Verdict: verdict.Stopped, Schedules: 7},
	}}
	var page strings.Builder
	require.NoError(t, newLab(t).lockPage(userlock.Lock{}, c).Write(&page))
	require.NotContains(t, page.String(), "search covered")
	require.Regexp(t, `>owner-only, no-orphan, in `+first.String()+`<.*5 schedules, no violation`, page.String())
	require.Regexp(t, `>no-orphan, in `+second.String()+`<.*stopped early, after 7 schedules`, page.String())
}

// Some races find out only while they run that they don't apply, so they have a trace. Stage 4 can wait, unlike
// stage 3 in the next column.
func TestRaceThatDoesNotApplyIsADashWithItsReason(t *testing.T) {
	var judged findings.Judged
	runner := races.NewSimulation(simulations.Stages()[3], races.Traits{})
	for _, race := range races.All() {
		judged.Findings = append(judged.Findings, findings.Finding{Race: race.Name}.With(runner.Play(t, race)))
	}
	lock := userlock.Lock{Folder: "mine"}
	page := newLab(t).lockPage(lock, lock.Conclude(judged))
	var written strings.Builder
	require.NoError(t, page.Write(&written))
	text, begun := html.UnescapeString(written.String()), 0
	for _, run := range slices.Concat(page.Tables[0].Rows...) {
		if run.Verdict != verdict.NotOffered {
			continue
		}
		require.NotEmpty(t, run.Reason, run.Address())
		require.False(t, strings.Contains(text, run.Address()), "%s has a link or a run", run.Address())
		require.True(t, strings.Contains(text, `<td title="`+run.Reason+`">–`), "%s is no plain dash", run.Address())
		because := regexp.QuoteMeta("because " + run.Reason)
		note := regexp.MustCompile(run.Race + `.*: not applicable to .*` + run.Lock + `.*, ` + because)
		require.True(t, note.MatchString(text), "%s has no reason below the table", run.Address())
		begun += min(len(run.Trace), 1)
	}
	require.Positive(t, begun)
	require.Regexp(t, `^handoff, .*: not applicable to stage3_lua, because .* a lock that can wait, .* Lock\(ctx, ttl\)`,
		page.Tables[0].Inapplicable()[0])
	require.Contains(t, text, "because the race needs a lock that reports a loss through Context().")

	t.Cleanup(func() { i18n.Use("") })
	i18n.Use("zh")
	require.Regexp(t, `^handoff、[^,]*：不适用于 stage3_lua，`, page.Tables[0].Inapplicable()[0])
}
