package commands

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// The user's settings take precedence over the fast ones, and benchmarks measure the default build.
func TestBuildSettings(t *testing.T) {
	if _, err := exec.LookPath("make"); err != nil {
		t.Skip("make is not installed")
	}
	recipes := filepath.Join(t.TempDir(), "Makefile") // they replace those of the lab
	require.NoError(t, os.WriteFile(recipes, []byte("test bench bench-explore:\n\t@echo \"$$GOFLAGS,$$GOGC\"\n"), 0o600))
	const unchanged = `^-tags=mine,\n`
	for arguments, want := range map[string]string{
		"test":              `^-gcflags=.* -tags=mine,400\n`,
		"test GOGC=50":      `^-gcflags=.* -tags=mine,50\n`,
		"test FAST_BUILD=0": unchanged,
		"bench":             unchanged,
		"bench-explore":     unchanged,
	} {
		run := exec.Command("make", append([]string{"-f", "Makefile", "-f", recipes}, strings.Fields(arguments)...)...)
		run.Dir = "../.."
		run.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + os.Getenv("HOME"), "GOFLAGS=-tags=mine"}
		output, err := run.Output()
		require.NoError(t, err, arguments)
		require.Regexp(t, want, string(output), arguments)
	}
}
