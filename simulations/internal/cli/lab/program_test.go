package lab

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/powershell"
	"redislocklab/simulations/internal/support/sourcecode"
	"redislocklab/simulations/internal/ui/commands"
)

// usePowerShell chooses the shell for which commands are printed, until the test ends.
func usePowerShell(t *testing.T, inUse bool) {
	before := powershell.InUse
	t.Cleanup(func() { powershell.InUse = before })
	powershell.InUse = inUse
}

func TestProgramName(t *testing.T) {
	folder := t.TempDir()
	t.Chdir(folder)
	installed := filepath.Join(t.TempDir(), "locklab")
	if runtime.GOOS == "windows" {
		installed += ".exe"
	}
	require.NoError(t, os.WriteFile(installed, nil, 0o755))
	t.Setenv("PATH", filepath.Dir(installed))
	for started, want := range map[string]string{
		"locklab": "locklab", "./lab.exe": "./lab.exe", ".build/lab": ".build/lab",
		installed: "locklab", filepath.Join(folder, "lab.exe"): "./lab.exe",
		"/tmp/go-build123/b001/exe/locklab":                      "go run redislocklab/simulations/locklab",
		"/cache/bd/" + strings.Repeat("bd7f", 16) + "-d/locklab": "go run redislocklab/simulations/locklab",
	} {
		require.Equal(t, want, programName(started))
	}
}

func TestProgramNameIsQuoted(t *testing.T) {
	usePowerShell(t, false)
	require.Equal(t, `"/my tools/lab"`, programName("/my tools/lab"))
	usePowerShell(t, true)
	require.Equal(t, `& 'C:\my tools\lab.exe'`, programName(`C:\my tools\lab.exe`))
}

func TestHelpNamesTheProgramOnWindows(t *testing.T) {
	t.Setenv(commands.CallerVariable, "./lab.exe")
	usePowerShell(t, false)
	require.Contains(t, usage(), " locklab next ")
	usePowerShell(t, true)
	require.Contains(t, usage(), " ./lab.exe next ")
	require.NotContains(t, usage(), "locklab")
}

func TestGitCommandsForPowerShell(t *testing.T) {
	usePowerShell(t, true)
	lab := Lab{Dir: t.TempDir()}
	lab.Root = filepath.Join(lab.Dir, "Ann's $lab")
	require.NoError(t, os.MkdirAll(filepath.Join(lab.Root, ".git"), 0o755))
	require.Contains(t, lab.howToRestore("stage3_lua"), "git checkout HEAD -- 'Ann''s $lab/stage3_lua' ")
}

// Files in the module cache never change.
func TestCommandsThatChangeFilesNeedAClone(t *testing.T) {
	root := filepath.Join(t.TempDir(), "redislocklab@v1.0.0")
	for _, c := range commands.All() {
		lab := Lab{T: t, Root: root}
		if c.Source == commands.Clone {
			require.EqualError(t, lab.findSource(c.Source), needsClone, c.Name)
		} else {
			require.NoError(t, lab.findSource(c.Source), c.Name)
		}
	}
	repository, err := sourcecode.Find(".")
	require.NoError(t, err)
	lab := Lab{T: t, Dir: t.TempDir()}
	require.NoError(t, lab.findSource(commands.Clone))
	require.Equal(t, repository, lab.Root)
}

func TestSettingsCanBeArguments(t *testing.T) {
	t.Cleanup(func() { i18n.Use("") })
	for typed, want := range map[string]struct{ language, notice string }{
		"LAB_LANG=ZH": {"zh", ""}, "lab_lang=zh-CN": {"zh", ""}, "LAB_LANG=EN_us": {"en", ""}, "LAB_LANG=": {"en", ""},
		"LAB_LANG=cn": {"en", "LAB_LANG can be zh, for Chinese, or en. The output is in English.\n"},
	} {
		t.Setenv("LAB_LANG", "zh")
		t.Setenv("REDIS_URL", "")
		var notices strings.Builder
		args := applySettings([]string{typed, "judge", "./lock", "REDIS_URL=redis://redis.invalid"}, &notices)
		require.Equal(t, []string{"judge", "./lock"}, args)
		require.Equal(t, "redis://redis.invalid", os.Getenv("REDIS_URL"))
		require.Equal(t, want.language, os.Getenv("LAB_LANG"), typed)
		require.Equal(t, want.notice, notices.String(), typed)
	}
}

func TestTildeIsTheHomeFolder(t *testing.T) {
	home := filepath.Join(t.TempDir(), "my home")
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home)
	classPath := func(entries ...string) string {
		return commands.Java("C", strings.Join(entries, string(filepath.ListSeparator)))
	}
	for typed, want := range map[string]string{
		"~": home, "~/lock": home + "/lock", "~lock": "~lock", "./~/lock": "./~/lock",
		classPath("~/classes", "a~/b", "~/lib/*"): classPath(home+"/classes", "a~/b", home+"/lib/*"),
		commands.Program("~/adapter"):             "~/adapter", // for its shell
	} {
		lock, err := parseLock(arguments{lock: typed})
		require.NoError(t, err, typed)
		require.Equal(t, want, lock.Folder+lock.Program)
	}
}
