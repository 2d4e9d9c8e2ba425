package terminal

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOtherFilesAreNoTerminals(t *testing.T) {
	null, err := os.OpenFile(os.DevNull, os.O_RDWR, 0)
	require.NoError(t, err)
	file, err := os.Create(filepath.Join(t.TempDir(), "output"))
	require.NoError(t, err)
	reader, writer, err := os.Pipe()
	require.NoError(t, err)
	for _, f := range []*os.File{null, file, reader, writer} {
		require.False(t, IsTerminal(f), f.Name())
		require.NoError(t, f.Close())
	}
}

func TestAcceptsEscapeCodes(t *testing.T) {
	t.Cleanup(func() { enable = enableEscapeCodes })
	for _, c := range []struct {
		term            string
		enabled, accept bool
	}{
		{"", true, true},
		{"xterm", true, true},
		{"dumb", true, false},
		{"", false, false},
		{"xterm", false, false},
	} {
		t.Setenv("TERM", c.term)
		enable = func() bool { return c.enabled }
		require.Equal(t, c.accept, AcceptsEscapeCodes(), "%+v", c)
		require.Equal(t, c.accept, os.Getenv("TERM") != "dumb", "child processes decide the same: %+v", c)
	}
}
