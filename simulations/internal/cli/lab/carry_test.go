package lab

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/course/workshop"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

// files returns the learner's files in every exercise.
func (l *learner) files() (all []findings.Files) {
	for _, e := range workshop.All() {
		files, err := e.ReaderFiles(l.Root)
		require.NoError(l.T, err)
		all = append(all, files)
	}
	return all
}

// carryInto returns what make carryN prints. It requires that the bookmark stays, and that a failure changes no file.
func (l *learner) carryInto(number string, want error) string {
	files, place := l.files(), readBookmark(l.Root)
	l.out.Reset()
	require.ErrorIs(l.T, l.carryTo(number, l.check), want, l.out.String())
	requireFits(l.T, l.out.String(), resultLines)
	require.Equal(l.T, place, readBookmark(l.Root))
	if want != nil {
		require.Equal(l.T, files, l.files())
	}
	return l.out.String()
}

func TestCarryOnRequest(t *testing.T) {
	l := newLearner(t, newLab(t))
	for _, e := range workshop.All()[1:5] {
		number := fmt.Sprint(e.Number)
		for _, l.unsolved = range []verdict.Verdict{verdict.Broken, verdict.Stopped} {
			require.Contains(t, l.carryInto(number, exitStatus(1)), fmt.Sprint("make exercise", e.Number-1))
		}

		l.solve(e.Number - 1)
		require.NoError(t, bookmark{next: "lesson " + number}.save(l.Root))
		require.Regexp(t, `(?s)replaced: .*make next\n$`, l.carryInto(number, nil))
		require.True(t, l.changed(e.Number))

		copied := l.files()
		require.NoError(t, bookmark{next: endStop}.save(l.Root))
		require.Contains(t, l.carryInto(number, nil), "make exercise"+number)
		require.Equal(t, copied, l.files(), "a second call is harmless")

		for _, edited := range []string{"lock.go", "input.go", "added.go"} {
			require.NoError(t, os.WriteFile(filepath.Join(l.Root, e.Folder, edited), []byte("// edited\n"), 0o644))
			require.Contains(t, l.carryInto(number, exitStatus(1)), "make reset"+number)
			l.run(nil, "reset", number)
			l.carryInto(number, nil)
			require.Equal(t, copied, l.files(), "the advice works")
		}
	}
	for _, number := range []string{"", "x", "0", "1", "6", "8", "9", "10", "16", "17"} {
		require.Contains(t, l.carryInto(number, exitStatus(1)), "2 to 5")
	}
	require.Contains(t, l.run(exitStatus(1), "carry6"), "2 to 5")
}

// Earlier releases carried the lock into exercises 4 and 5 as soon as the previous exercise was solved.
func TestNextKeepsACarriedLock(t *testing.T) {
	testlevel.Long(t)
	l := newLearner(t, newLab(t))
	for _, n := range []int{4, 5} {
		l.solve(n - 1)
		l.carryInto(fmt.Sprint(n), nil)
		before := l.files()
		require.NoError(t, bookmark{next: fmt.Sprint("lesson ", n)}.save(l.Root))
		require.NotContains(t, l.next(nil), "skeleton")
		l.next(exitStatus(1))
		require.Equal(t, fmt.Sprint("exercise ", n), readBookmark(l.Root).next)
		require.Equal(t, before, l.files())
	}
}

func TestCarryNamesTheFilesThatItChanges(t *testing.T) {
	testlevel.Long(t)
	l := newLearner(t, newLab(t))
	from, to := workshop.All()[2], workshop.All()[3]
	withoutScript, err := from.Starter(l.Root)
	require.NoError(t, err)
	text, err := l.copyLock(from, withoutScript, to)
	require.NoError(t, err)
	require.Regexp(t, `replaced: .*lock.go.\n- removed: .*unlock.lua.\n$`, text)
}
