package workshop

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/support/atomicfile"
	"redislocklab/simulations/internal/support/testlevel"
)

// ownLock solves nothing, but has every kind of file.
var ownLock = findings.Files{
	"lock.go":         []byte("// Exercise 3: old.\n//\n// The old task.\npackage exercise\n\n//go:embed scripts\nvar mine embed.FS\n"),
	"helper.go":       []byte("package exercise\n"),
	"unlock.lua":      []byte("-- my script\n"),
	"scripts/own.txt": []byte("return 1\n"),
}

// beforeCarry returns a folder with these files in exercise 3, and the starter in exercise 4.
func beforeCarry(t *testing.T, own findings.Files) (root string, from, to Exercise, solved findings.Files) {
	root, from, to = t.TempDir(), Exercises()[2], Exercises()[3]
	for _, stage := range []string{from.From, filepath.Dir(from.Folder), filepath.Dir(to.Folder)} {
		require.NoError(t, os.CopyFS(filepath.Join(root, stage), os.DirFS(filepath.Join("../../../..", stage))))
	}
	for _, e := range []Exercise{from, to} {
		_, err := e.Reset(root)
		require.NoError(t, err)
	}
	for name, text := range own {
		require.NoError(t, atomicfile.Write(from.path(root, name), text))
	}
	solved, err := from.ReaderFiles(root)
	require.NoError(t, err)
	return root, from, to, solved
}

func filesOf(t *testing.T, e Exercise, root string) findings.Files {
	files, err := e.ReaderFiles(root)
	require.NoError(t, err)
	files, err = e.withEmbedded(root, files)
	require.NoError(t, err)
	return files
}

func TestCarryCopiesEveryFileWithTheNewTask(t *testing.T) {
	root, from, to, solved := beforeCarry(t, ownLock)
	starter, err := to.Starter(root)
	require.NoError(t, err)
	for name, text := range starter { // as an editor on Windows saves them
		saved := "\ufeff" + strings.ReplaceAll(string(text), "\n", "\r\n")
		require.NoError(t, os.WriteFile(to.path(root, name), []byte(saved), 0o644))
	}
	want := filesOf(t, from, root)
	require.NoError(t, from.Carry(root, solved, to))
	require.Equal(t, want, filesOf(t, from, root))

	task, _, _ := bytes.Cut(starter["lock.go"], []byte("package exercise"))
	want["lock.go"] = slices.Concat(task, ownLock["lock.go"][bytes.Index(ownLock["lock.go"], []byte("package")):])
	require.Equal(t, want, filesOf(t, to, root))
	require.Contains(t, want, "scripts/own.txt")

	_, err = to.Reset(root)
	require.NoError(t, err)
	require.Equal(t, starter, filesOf(t, to, root))
	require.FileExists(t, to.path(root, "unlock.lua.yours1"))
}

func TestCarryLeavesNoOldTodoAndNoUnusedScript(t *testing.T) {
	root, from, to, solved := beforeCarry(t, nil)
	require.NotZero(t, solved.Todo())
	require.NoError(t, from.Carry(root, solved, to))
	require.Zero(t, filesOf(t, to, root).Todo())
	require.NoFileExists(t, to.path(root, "unlock.lua"))
}

// After an interruption at any step, the next call completes the copy, unless the reader has changed any file meanwhile.
func TestCarryAfterAnInterruption(t *testing.T) {
	testlevel.Long(t)
	for _, own := range []findings.Files{ownLock, {"helper.go": ownLock["helper.go"]}} {
		root, from, to, solved := beforeCarry(t, own)
		all, err := from.carrySteps(root, solved, to)
		require.NoError(t, err)
		require.NoError(t, from.Carry(root, solved, to))
		want := filesOf(t, to, root)
		for done := range len(all) + 1 {
			for _, edited := range []string{"", "lock.go", "input.go", "unlock.lua", "helper.go", "extra.go"} {
				root, from, to, solved := beforeCarry(t, own)
				steps, err := from.carrySteps(root, solved, to)
				require.NoError(t, err)
				for _, step := range steps[:done] {
					require.NoError(t, step())
				}
				require.NoError(t, os.WriteFile(to.path(root, ".1.unfinished"), []byte("packa"), 0o644))
				if edited == "" {
					require.NoError(t, from.Carry(root, solved, to))
					require.Equal(t, want, filesOf(t, to, root), "after %d steps", done)
					continue
				}
				require.NoError(t, os.WriteFile(to.path(root, edited), []byte("my work"), 0o644))
				before := filesOf(t, to, root)
				require.ErrorIs(t, from.Carry(root, solved, to), ErrChanged, "%s after %d steps", edited, done)
				require.Equal(t, before, filesOf(t, to, root))
			}
		}
	}
}

func TestCarriesAtOnceMakeOneCopy(t *testing.T) {
	root, from, to, solved := beforeCarry(t, nil)
	slow, err := from.carrySteps(root, solved, to)
	require.NoError(t, err)
	require.NoError(t, from.Carry(root, solved, to))
	want := filesOf(t, to, root)
	require.NoError(t, runSteps(slow))
	require.Equal(t, want, filesOf(t, to, root))
}
