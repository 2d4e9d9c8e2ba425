//go:build unix

package external

import (
	"bytes"
	"os/exec"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// Wait returns when no process has the output open any more.
func TestCloseEndsAllProcesses(t *testing.T) {
	command := &exec.Cmd{Stdout: new(bytes.Buffer)}
	running, err := start(command, "sleep 60 & sleep 60")
	require.NoError(t, err)
	ended := make(chan error)
	go func() { ended <- command.Wait() }()
	require.NoError(t, running.Close())
	select {
	case err := <-ended:
		require.ErrorContains(t, err, "killed")
	case <-time.After(10 * time.Second):
		t.Fatal("a process is left")
	}
}
