package lab

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/course/waiters"
	"redislocklab/simulations/internal/support/testlevel"
)

func TestEveryLockHasASourceFolder(t *testing.T) {
	root := newLab(t).Root
	for _, lock := range append(subjects(), waiters.Subjects()...) {
		require.NotEmpty(t, sourceFolders(lock.Name), lock.Name)
		for _, folder := range sourceFolders(lock.Name) {
			require.DirExists(t, filepath.Join(root, folder))
		}
	}
}

func TestRestoringAStageKeepsItsExercise(t *testing.T) {
	testlevel.Long(t)
	const script, exercise = "stage3_lua/unlock.lua", "stage3_lua/exercise/lock.go"
	lab := &Lab{Root: t.TempDir()}
	require.NoError(t, os.CopyFS(lab.Root, fstest.MapFS{script: {Data: []byte("original")}, exercise: {Data: []byte("starter")}}))
	require.NotContains(t, lab.howToRestore("stage3_lua"), "git", "the archive for a workshop has no repository")

	for _, program := range []string{"git", "sh"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skip(err)
		}
	}
	sh := func(line string) string {
		command := exec.Command("sh", "-ec", line)
		command.Dir = lab.Root
		output, err := command.CombinedOutput()
		require.NoError(t, err, "%s", output)
		return string(output)
	}
	sh("git init -q; git add .; git -c user.name=a -c user.email=a@example.com commit -qm start")
	sh("printf changed > " + script + "; git add .; printf solved > " + exercise)
	sh(regexp.MustCompile(`git checkout .*`).FindString(lab.howToRestore("stage3_lua")))
	require.Equal(t, "originalsolved", sh("cat "+script+" "+exercise))
}
