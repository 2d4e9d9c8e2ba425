package external

import (
	"os"
	"path/filepath"
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/commands"
	"redislocklab/simulations/foreign/standin"
	"redislocklab/simulations/internal/testlevel"
)

// useCompiler replaces javac by a shell script.
func useCompiler(t *testing.T, script string) {
	if runtime.GOOS == "windows" {
		t.Skip("needs a shell")
	}
	folder := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, "javac"), []byte("#!/bin/sh\n"+script), 0o700))
	t.Setenv("PATH", folder+string(filepath.ListSeparator)+os.Getenv("PATH"))
}

// The judge ends if it makes no progress for some seconds. A slow compiler must not cause that.
func TestSlowCompilerIsProgress(t *testing.T) {
	testlevel.Long(t)
	useCompiler(t, "sleep 1; echo no; exit 1")
	before := standin.Heart.Load()
	program := New(commands.Java("Lock", "."), ".")
	defer program.Close()
	p := program.startProcess()
	defer p.kill()
	require.Equal(t, failure("javac: exit status 1: no"), <-p.failed)
	require.GreaterOrEqual(t, standin.Heart.Load()-before, int64(2))
}

func TestCompilerThatHangs(t *testing.T) {
	useCompiler(t, "sleep 60")
	_, err := compileRunner(100 * time.Millisecond)
	require.EqualError(t, err, "javac has not finished within 100ms")
}

func TestRunnerIsCompiledOnce(t *testing.T) {
	useCompiler(t, `while [ "$1" != -d ]; do shift; done; echo $$ > "$2/LabRunner.class"`)
	class := func() []byte {
		folder, err := compileRunner(time.Minute)
		require.NoError(t, err)
		defer os.RemoveAll(folder)
		processID, err := os.ReadFile(filepath.Join(folder, "LabRunner.class"))
		require.NoError(t, err)
		return processID
	}
	require.Equal(t, class(), class())
}
