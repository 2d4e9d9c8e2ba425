package report_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/cli/report"
	"redislocklab/simulations/internal/simulator/verdict"
)

// Each lesson has a lock that breaks, beside one that holds, with the source code of both.
func TestHighlights(t *testing.T) {
	page := completePage(t)
	require.Len(t, page.Highlights, len(simulations.Stages()))
	require.Equal(t, "race=gc-pause&lock=stage2_owner_token&beside=stage3_lua", page.Highlights[2].Address())
	for _, h := range page.Highlights {
		require.Len(t, h.Runs, 2, h.Title)
		require.Equal(t, []verdict.Verdict{verdict.Broken, verdict.Holds}, []verdict.Verdict{h.Runs[0].Verdict, h.Runs[1].Verdict}, h.Title)
	}
}

// The lines of all runs on locks in Go are found, and are those that the trace names.
func TestSourceCodeOfEveryCommand(t *testing.T) {
	for _, r := range completePage(t).Runs() {
		lines := map[int]bool{} // steps
		for _, function := range r.Functions() {
			for _, line := range function.Lines {
				for _, note := range line.Sent {
					lines[note.Step] = true
				}
			}
		}
		for i, row := range r.Picture().Rows {
			require.Equal(t, row.Source != "" && row.Actor != "", lines[i+1], "%s, step %d: %s", r.Address(), i+1, row.Source)
		}
	}
}

// Between the two commands of a race, the source code shows what happened in the meantime.
func TestRaceBetweenTwoLines(t *testing.T) {
	race, err := simulations.FindScenario("gc-pause", simulations.Scenarios())
	require.NoError(t, err)
	lock := simulations.Stages()[1]
	functions := report.OfRace(race, lock, simulations.Play(t, race, lock)).Functions()
	require.Equal(t, []string{"release", "acquire"}, []string{functions[0].Name, functions[1].Name})
	text := ""
	for _, line := range functions[0].Lines {
		text += strings.TrimSpace(line.Code)
		for _, note := range line.Sent {
			text += " [" + note.Actor + " " + note.Title() + "]"
		}
		text += "\n"
		for _, note := range line.Between {
			text += note.Actor + "> " + note.Title() + "\n"
		}
	}
	require.Equal(t, `func (l *Lock) release(ctx context.Context, token string) (int64, error) {
owner, err := l.client.Get(ctx, key(l.name)).Result() [A GET]
A> paused before DEL
> the lease expires
B> SET NX PX 10s
B> working
A> resumes
if errors.Is(err, redis.Nil) { // the key is gone

// Stage 3 fixes this gap: our lease can expire between GET and DEL.
return l.client.Del(ctx, key(l.name)).Result() [A DEL]
}
`, text)
}

// A folder without the source code, or with other code, is no error: the page then has only the picture.
func TestUnknownSourceCode(t *testing.T) {
	race, lock := simulations.Scenarios()[1], simulations.Stages()[0]
	r := report.OfRace(race, lock, simulations.Play(t, race, lock))
	r.Folder = t.TempDir()
	require.Empty(t, r.Functions())
	for _, code := range []string{"", "no Go", "package lock\n", "package lock\n\nfunc f() {}\n"} {
		require.NoError(t, os.WriteFile(filepath.Join(r.Folder, "lock.go"), []byte(code), 0o644))
		require.Empty(t, r.Functions(), code)
	}
}

// Stages 4 and 5 send most scripts through one helper, which says nothing about what the lock does.
func TestSourceCodeIsTheLogicOfTheLock(t *testing.T) {
	race, err := simulations.FindScenario("overrun", simulations.Scenarios())
	require.NoError(t, err)
	for _, lock := range simulations.Stages()[3:] {
		var names []string
		for _, function := range report.OfRace(race, lock, simulations.Play(t, race, lock)).Functions() {
			require.Equal(t, "lock.go", function.File, lock.Name)
			names = append(names, function.Name)
		}
		require.Contains(t, names, "request", lock.Name)
	}
}
