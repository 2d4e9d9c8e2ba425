package workshop

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/findings"
)

// edited returns a small exercise whose reader has saved these files.
func edited(t *testing.T, own findings.Files) (e Exercise, root string) {
	root = t.TempDir()
	require.NoError(t, os.WriteFile(e.path(root, "lock.go.starter"), []byte("// starter\n"), 0o644))
	for name, text := range own {
		require.NoError(t, os.WriteFile(e.path(root, name), text, 0o644))
	}
	return e, root
}

// requireNothingLost checks that the exercise has a lock.go, and that each of the reader's files is still there or has a backup.
// Every backup must be a copy, byte for byte.
func requireNothingLost(t *testing.T, e Exercise, root string, own findings.Files) {
	t.Helper()
	require.FileExists(t, e.path(root, e.File()))
	for name, text := range own {
		backups, err := filepath.Glob(e.path(root, name+".yours*"))
		require.NoError(t, err)
		if backups == nil {
			backups = []string{e.path(root, name)}
		}
		for _, backup := range backups {
			saved, err := os.ReadFile(backup)
			require.NoError(t, err)
			require.Equal(t, string(text), string(saved), backup)
		}
	}
}

// A command reads the folder and returns its writes.
type command func() ([]func() error, error)

// interleave runs two commands in the given order, in which 0 and 1 each stand for the next step of that command. Its first
// step reads the folder. It calls check after each step, where Ctrl-C could stop both, and returns which have steps left.
func interleave(t *testing.T, commands [2]command, order string, check func()) (unfinished string) {
	var steps [2][]func() error
	for _, turn := range order {
		i := int(turn - '0')
		var err error
		if commands[i] != nil {
			steps[i], err = commands[i]()
			commands[i] = nil
		} else {
			err = steps[i][0]()
			steps[i] = steps[i][1:]
		}
		require.NoError(t, err, order)
		check()
	}
	for i := range commands {
		if commands[i] != nil || len(steps[i]) > 0 {
			unfinished += "01"[i : i+1]
		}
	}
	return unfinished
}

// inEveryOrder calls try with every order that begins with prefix. try returns what interleave does.
func inEveryOrder(prefix string, try func(order string) (unfinished string)) {
	for _, turn := range try(prefix) {
		inEveryOrder(prefix+string(turn), try)
	}
}

func TestResetsAtOnceOrInterruptedLoseNothing(t *testing.T) {
	own := findings.Files{"lock.go": []byte("\ufeff// mine\r\n")}
	finished := 0
	inEveryOrder("0", func(order string) string {
		e, root := edited(t, own)
		var kept []string
		reset := func() ([]func() error, error) {
			return e.resetSteps(root, func(backup string) { kept = append(kept, e.path(root, backup)) })
		}
		unfinished := interleave(t, [2]command{reset, reset}, order, func() { requireNothingLost(t, e, root, own) })
		backups, _ := filepath.Glob(e.path(root, "*.yours*"))
		require.Equal(t, backups, kept, "%s: each backup is reported once", order)
		if unfinished == "" {
			finished++
			require.True(t, e.Untouched(root, filesOf(t, e, root)), order)
		}
		return unfinished
	})
	require.Equal(t, 10, finished, "the orders of twice three steps, without their mirror images")
}

// One reset stops after any of its steps, and the other runs from start to end before it continues.
func TestResetOvertakenByAnotherKeepsAnAddedFile(t *testing.T) {
	own := findings.Files{"lock.go": []byte("// mine\n"), "helper.go": []byte("// mine, too\n")}
	const steps = 5
	for done := 1; done <= steps; done++ {
		e, root := edited(t, own)
		slow := func() ([]func() error, error) { return e.resetSteps(root, func(string) {}) }
		whole := func() ([]func() error, error) { _, err := e.Reset(root); return nil, err }
		order := strings.Repeat("0", done) + "1" + strings.Repeat("0", steps-done)
		require.Empty(t, interleave(t, [2]command{slow, whole}, order, func() { requireNothingLost(t, e, root, own) }))
		require.Equal(t, findings.Files{"lock.go": []byte("// starter\n")}, filesOf(t, e, root))
	}
}

// A write in place would leave half a file after Ctrl-C. A second name for the old file shows whether there was one.
func TestResetReplacesAFileInsteadOfRewritingIt(t *testing.T) {
	e, root := edited(t, findings.Files{"lock.go": []byte("// mine\n")})
	if err := os.Link(e.path(root, "lock.go"), e.path(root, "old")); err != nil {
		t.Skip("this file system has no hard links: ", err)
	}
	_, err := e.Reset(root)
	require.NoError(t, err)
	old, err := os.ReadFile(e.path(root, "old"))
	require.NoError(t, err)
	require.Equal(t, "// mine\n", string(old))
}

// A link that leads nowhere has its name, too.
func TestBackupTakesNoNameThatExists(t *testing.T) {
	e, root := edited(t, findings.Files{"lock.go": []byte("// new\n"), "lock.go.yours1": []byte("// old\n")})
	if err := os.Symlink(e.path(root, "nowhere"), e.path(root, "lock.go.yours2")); err != nil {
		t.Skip("this user can't create symbolic links: ", err)
	}
	kept, err := e.Reset(root)
	require.NoError(t, err)
	require.Equal(t, []string{"/lock.go.yours3"}, kept)
	require.NoFileExists(t, e.path(root, "nowhere"))
}

func TestResetChangesNothingWithoutABackup(t *testing.T) {
	own := findings.Files{"lock.go": []byte("// mine\n"), strings.Repeat("a", 250) + ".go": []byte("// no room for a suffix\n")}
	e, root := edited(t, own)
	kept, err := e.Reset(root)
	require.Error(t, err)
	require.Empty(t, kept)
	require.Equal(t, own, filesOf(t, e, root))
}

// Carry refuses an exercise with an added file and suggests a reset, so no such file may survive one.
func TestResetRemovesEveryAddedFile(t *testing.T) {
	for _, name := range []string{"token.go", "release.lua"} {
		for _, text := range []string{"", "\ufeff", "\xff\xfe", "\r\n", "mine\n"} {
			e, root := edited(t, findings.Files{"lock.go": []byte("// starter\n"), name: []byte(text)})
			kept, err := e.Reset(root)
			require.NoError(t, err)
			require.NoFileExists(t, e.path(root, name), "%q", text)
			changed, err := e.Changed(root)
			require.NoError(t, err)
			require.False(t, changed, "%s with %q", name, text)
			switch text {
			case "":
				require.Empty(t, kept, name)
			case "mine\n":
				require.Equal(t, []string{"/" + name + ".yours1"}, kept)
			}
		}
	}
}
