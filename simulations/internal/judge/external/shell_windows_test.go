package external

import (
	"bufio"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

const asAdapter = " -test.run=TestActAsAdapter "

// TestActAsAdapter is the program that the other tests start. It prints its arguments, and then hangs if they say so.
func TestActAsAdapter(t *testing.T) {
	if flag.NArg() == 0 {
		t.Skip("only other tests start this one")
	}
	fmt.Printf("%q\n", flag.Args())
	if flag.Arg(0) == "hang" {
		<-time.After(time.Minute)
	}
}

func TestCommandMayContainQuotes(t *testing.T) {
	self, err := os.Executable()
	require.NoError(t, err)
	program, err := os.ReadFile(self)
	require.NoError(t, err)
	adapter := filepath.Join(t.TempDir(), "Ann's adapter.exe")
	require.NoError(t, os.WriteFile(adapter, program, 0o755))
	script := filepath.Join(t.TempDir(), "my adapter.bat")
	require.NoError(t, os.WriteFile(script, []byte("@echo started\r\n"), 0o755))

	for command, want := range map[string]string{
		`"` + adapter + `"` + asAdapter + `one`:       `["one"]`,
		`"` + adapter + `"` + asAdapter + `"a b" "c"`: `["a b" "c"]`,
		`"` + script + `"`:                            "started",
		script:                                        "started", // the user's shell has removed the quotes
	} {
		running, output := startForTest(t, command)
		printed, err := io.ReadAll(output)
		require.NoError(t, err)
		require.NoError(t, running.Close())
		require.Contains(t, string(printed), want, command)
	}
}

// The output ends when no process has it open any more.
func TestCloseEndsAllProcesses(t *testing.T) {
	self, err := os.Executable()
	require.NoError(t, err)
	t.Chdir(filepath.Dir(self))
	running, output := startForTest(t, `.\`+filepath.Base(self)+asAdapter+"hang")
	line, err := output.ReadString('\n')
	require.NoError(t, err)
	require.Contains(t, line, `["hang"]`)

	require.NoError(t, running.Close())
	ended := make(chan error, 1)
	go func() {
		_, err := io.ReadAll(output)
		ended <- err
	}()
	select {
	case err := <-ended:
		require.NoError(t, err)
	case <-time.After(30 * time.Second):
		t.Fatal("the adapter is still running")
	}
	require.Error(t, running.Close(), "a second call must not close a handle that has been reused")
}

func startForTest(t *testing.T, command string) (running io.Closer, output *bufio.Reader) {
	reader, writer, err := os.Pipe()
	require.NoError(t, err)
	defer writer.Close()
	shell := &exec.Cmd{Stdout: writer, Stderr: writer}
	running, err = start(shell, command)
	require.NoError(t, err)
	t.Cleanup(func() {
		_ = running.Close()
		_ = shell.Wait()
		_ = reader.Close()
	})
	return running, bufio.NewReader(reader)
}
