package simulations_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

// Readers copy the plain tests into projects whose go.mod names an older Go. A build constraint gives a file that version
// too, without the older dependencies that such a project has.
func TestCopiesOfThePlainTestsPassVetAsGo121(t *testing.T) {
	testlevel.Long(t)
	for _, name := range []string{"misdelete_test.go", "gc_pause_test.go"} {
		source, err := os.ReadFile(name)
		require.NoError(t, err)
		file := filepath.Join(t.TempDir(), name)
		require.NoError(t, os.WriteFile(file, append([]byte("//go:build go1.21\n\n"), source...), 0o600))
		output, err := exec.Command("go", "vet", file).CombinedOutput()
		require.NoError(t, err, "%s", output)
	}
}
