// Package golden compares output with a file, so that tests need not quote its wording. Only tests import it.
package golden

import (
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var update = flag.Bool("update", false, "write the golden files in testdata instead of comparing with them")

// Require requires that a text is that of testdata/NAME.golden. After an intended change, this rewrites the files:
//
//	go test -tags long ./simulations/internal/cli/lab -run TestName -update
func Require(t *testing.T, name, text string) {
	t.Helper()
	RequireFile(t, filepath.Join("testdata", name+".golden"), text)
}

// RequireFile is Require for a file with any path.
func RequireFile(t *testing.T, file, text string) {
	t.Helper()
	if *update {
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
		require.NoError(t, os.WriteFile(file, []byte(text), 0o644))
	}
	test, _, _ := strings.Cut(t.Name(), "/")
	command := "go test -tags long -run " + test + " -update"
	want, err := os.ReadFile(file)
	require.NoError(t, err, "%s writes it", command)
	require.Equal(t, strings.ReplaceAll(string(want), "\r\n", "\n"), text, "%s: %s accepts the change", file, command)
}
