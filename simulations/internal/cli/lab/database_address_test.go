//go:build unix

package lab

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// addressProbe runs the lab through its Makefile, with a typed address. The user's code writes its environment to a file.
type addressProbe struct {
	t           *testing.T
	folder, url string
}

func newAddressProbe(t *testing.T) addressProbe {
	newUsersDatabase(t)
	if _, err := exec.LookPath("make"); err != nil {
		t.Skip("make is not installed")
	}
	p := addressProbe{t: t, folder: t.TempDir(), url: os.Getenv("REDIS_URL")}
	program, err := os.Executable()
	require.NoError(t, err)
	p.write("lab.mk", fmt.Sprintf("LAB := '%s'\nbuild-lab := true\n", program))
	for _, name := range []string{"REDIS_URL", "MAKEFLAGS", "MAKELEVEL"} {
		t.Setenv(name, "")
	}
	t.Setenv("FAST_BUILD", "0") // keeps the flags with which this test was compiled
	t.Setenv("SEEN", filepath.Join(p.folder, "seen"))
	return p
}

func (p addressProbe) write(name, text string) {
	require.NoError(p.t, os.WriteFile(filepath.Join(p.folder, name), []byte(text), 0o600))
}

// runMake returns what the user's code has written, and the names of the variables in which it saw the password.
func (p addressProbe) runMake(args ...string) (seen string, leaks []string) {
	p.write("seen", "")
	files := []string{"-s", "-C", newLab(p.t).Root, "-f", "Makefile", "-f", filepath.Join(p.folder, "lab.mk")}
	output, _ := exec.Command("make", append(files, args...)...).CombinedOutput() // the verdict doesn't matter
	require.False(p.t, strings.Contains(string(output), usersPassword), "the lab has printed the password")
	text, err := os.ReadFile(os.Getenv("SEEN"))
	require.NoError(p.t, err)
	require.NotEmpty(p.t, text, "the user's code has not run: %s", output)
	for line := range strings.Lines(string(text)) {
		if name, _, _ := strings.Cut(line, "="); strings.Contains(line, usersPassword) && !slices.Contains(leaks, name) {
			leaks = append(leaks, name)
		}
	}
	return string(text), leaks
}

// An inner make restores the variables that were typed for the outer one.
func TestProgramNeverSeesTheTypedAddress(t *testing.T) {
	p := newAddressProbe(t)
	p.write("Makefile", "FLAVOUR = default\nadapter: ; @env >> \"$$SEEN\"; echo $(REDIS_URL)\n")
	program := "PROGRAM=env >> \"$$SEEN\"; make -C '" + p.folder + "' adapter"
	for _, line := range []string{
		"judge REDIS_URL=", "judge REDIS_URL:=", "judge redis_url=", "judge Redis-URL=", "judge REDISURLS=",
		"judge -j2 REDIS_URL=", "report REDIS_URL=", "replay RACE=misdelete REDIS_URL=",
		"replay SCHEDULE=AB redis-url=", "play MOVES=A REDIS_URL=",
	} {
		seen, leaks := p.runMake(append(strings.Fields(line+p.url), program, "FLAVOUR=my own", "REDIS_PORT=typed")...)
		require.Empty(t, leaks, line)
		require.False(t, strings.Contains(seen, "REDIS_PORT=typed"), "%s: the lab's port was replaced", line)
		require.False(t, strings.Contains(seen, "FLAVOUR=default"), "%s: other variables must still reach the inner make", line)
	}
}

// A lock's package may need REDIS_URL to initialize itself, so a result can be repeated only with the same environment.
func TestGoLockAlwaysSeesTheTypedAddress(t *testing.T) {
	p := newAddressProbe(t)
	p.write("lock.go", lockWithCounter)
	p.write("probe.go", `package lock

import (
	"os"
	"strings"
)

func init() {
	os.WriteFile(os.Getenv("SEEN"), []byte(strings.Join(os.Environ(), "\n")), 0o600)
	os.Stdout.WriteString(os.Getenv("REDIS_URL") + "\n") // the lab must mask the password
}
`)
	for _, line := range []string{"replay RACE=misdelete", "replay SCHEDULE=AB", "play MOVES=A FAULTS=0"} {
		_, leaks := p.runMake(append(strings.Fields(line), "LOCK="+p.folder, "redis-url="+p.url)...)
		require.Equal(t, []string{"REDIS_URL"}, leaks, line)
	}
}
