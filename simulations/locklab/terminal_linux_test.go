package main

import (
	"bufio"
	"crypto/rand"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"testing/fstest"
	"unsafe"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

// openTerminal returns both ends of a new pseudo-terminal.
func openTerminal(t *testing.T) (user, program *os.File) {
	user, err := os.OpenFile("/dev/ptmx", os.O_RDWR|syscall.O_NOCTTY, 0)
	if err != nil {
		t.Skip("there are no pseudo-terminals:", err)
	}
	t.Cleanup(func() { user.Close() })
	var number uint32
	for _, request := range []uintptr{syscall.TIOCSPTLCK, syscall.TIOCGPTN} { // unlock it, and get its number
		_, _, errno := syscall.Syscall(syscall.SYS_IOCTL, user.Fd(), request, uintptr(unsafe.Pointer(&number)))
		require.Zero(t, errno)
	}
	program, err = os.OpenFile(fmt.Sprint("/dev/pts/", number), os.O_RDWR|syscall.O_NOCTTY, 0)
	require.NoError(t, err)
	return user, program
}

// watchIsWaiting matches the time of day, which watch prints after each result.
var watchIsWaiting = regexp.MustCompile(`^\d\d:\d\d:\d\d `)

// inTerminal returns what a command shows in a terminal of the type term. It interrupts watch after the first result.
func inTerminal(t *testing.T, command *exec.Cmd, term, typed string) (shown string) {
	user, program := openTerminal(t)
	command.Stdin, command.Stdout, command.Stderr = program, program, program
	command.Env = append(command.Environ(), "TERM="+term, "NO_COLOR=", "LAB_LANG=", "REDIS_URL=", "GOWORK=off")
	require.NoError(t, command.Start())
	program.Close()
	fmt.Fprint(user, typed)
	for lines := bufio.NewScanner(user); lines.Scan(); {
		shown += lines.Text() + "\n"
		if watchIsWaiting.MatchString(lines.Text()) {
			require.NoError(t, command.Process.Signal(os.Interrupt))
		}
	}
	require.NoError(t, command.Wait(), shown)
	return shown
}

// Each command prints escape codes in an ordinary terminal, and none in a dumb one.
func TestDumbTerminalGetsNoEscapeCodes(t *testing.T) {
	testlevel.Long(t)
	lab := filepath.Join(t.TempDir(), "lab")
	output, err := exec.Command("go", "build", "-o", lab, ".").CombinedOutput()
	require.NoError(t, err, "%s", output)
	script, err := filepath.Abs("compile.sh")
	require.NoError(t, err)

	for term, wantsCodes := range map[string]bool{"xterm": true, "dumb": false} {
		module := t.TempDir()
		require.NoError(t, os.CopyFS(module, fstest.MapFS{
			"go.mod":  {Data: []byte("module shop\ngo 1.26.0\n")},
			"shop.go": {Data: []byte("package shop // not cached: " + rand.Text())},
		}))
		compile := exec.Command("sh", script, ".")
		compile.Dir = module
		for _, c := range []struct {
			command *exec.Cmd
			typed   string
		}{
			{compile, ""},
			{exec.Command(lab, "stage2", "SHOW=change"), strings.Repeat("\n", 30)}, // colours, progress and the pager
			{exec.Command(lab, "watch1"), ""},
		} {
			shown := inTerminal(t, c.command, term, c.typed)
			require.NotEmpty(t, shown, c.command)
			require.Equal(t, wantsCodes, strings.Contains(shown, "\x1b"), "TERM=%s %s\n%q", term, c.command, shown)
		}
	}
}
