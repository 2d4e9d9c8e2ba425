//go:build unix

package redisserver_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/redisserver"
	"redislocklab/simulations/internal/support/testlevel"
)

// installServer leaves only rm and a redis-server with this script in the PATH. The test fails if a folder is left behind.
func installServer(t *testing.T, script string) {
	bin, temp := t.TempDir(), t.TempDir()
	rm, err := exec.LookPath("rm")
	require.NoError(t, err)
	require.NoError(t, os.Symlink(rm, filepath.Join(bin, "rm")))
	require.NoError(t, os.WriteFile(filepath.Join(bin, "redis-server"), []byte("#!/bin/sh\n"+script), 0o700))
	t.Setenv("PATH", bin)
	t.Setenv("TMPDIR", temp)
	t.Cleanup(func() {
		left, err := os.ReadDir(temp)
		require.NoError(t, err)
		require.Empty(t, left)
	})
}

func TestErrorSaysWhyTheServerDoesNotStart(t *testing.T) {
	for script, want := range map[string]string{
		"echo one; echo two; echo three >&2": `its log ends with "two three"`,
		"exit 1":                             "its log is empty",
		"echo Address already in use":        "Address already in use",
	} {
		t.Run(script, func(t *testing.T) {
			installServer(t, script)
			_, err := redisserver.StartForRaces()
			require.ErrorContains(t, err, want)
			require.NotErrorIs(t, err, redisserver.ErrMissing)
		})
	}
}

func TestServerWithoutAFolder(t *testing.T) {
	installServer(t, "")
	t.Setenv("TMPDIR", filepath.Join(t.TempDir(), "missing"))
	_, err := redisserver.StartForRaces()
	require.ErrorIs(t, err, os.ErrNotExist)
}

func TestMissingServer(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	_, err := redisserver.StartForRaces()
	require.ErrorIs(t, err, redisserver.ErrMissing)
}

// Redis 7.0 ignores a missing locale, so the script exits as a newer server would.
func TestServerNeedsNeitherALocaleNorPs(t *testing.T) {
	testlevel.Long(t)
	realredis.Start(t) // skips the test if it is not installed
	path, err := exec.LookPath("redis-server")
	require.NoError(t, err)
	for _, variable := range []string{"LANG", "LC_COLLATE", "LC_ALL"} {
		t.Run(variable, func(t *testing.T) {
			installServer(t, `[ "${LC_ALL:-${LC_COLLATE:-$LANG}}" = C ] && exec '`+path+`' "$@"`)
			t.Setenv(variable, "xx_XX.UTF-8")
			server, err := redisserver.StartForRaces()
			require.NoError(t, err)
			server.Close()
		})
	}
}
