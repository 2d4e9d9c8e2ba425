package examine_test

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/judge/examine"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

func TestFaultyServerIsNotTheLocksFault(t *testing.T) {
	testlevel.Long(t)
	if runtime.GOOS == "windows" {
		t.Skip("the lab starts no server on Windows")
	}
	self, err := os.Executable()
	require.NoError(t, err)
	for why, script := range map[string]string{
		"invalid locale name": "echo invalid locale name; exit 1",
		"version 6.2.14":      "PROGRAM_BEHAVIOUR='old server' exec '" + self + `' "$@"`,
	} {
		t.Run(why, func(t *testing.T) {
			bin := t.TempDir()
			require.NoError(t, os.WriteFile(filepath.Join(bin, "redis-server"), []byte("#!/bin/sh\n"+script), 0o700))
			t.Setenv("PATH", bin+":"+os.Getenv("PATH"))
			causeAndRemedy := why + ".* 7.0 or later.* REDIS_URL"
			for _, behaviour := range []string{examine.RenewingPrefix, examine.LimitedPrefix + "header"} {
				c := concludeLock(t, programWith(t, behaviour))
				require.Equal(t, verdict.NotJudged, c.Verdict, c.Crash)
				require.Regexp(t, causeAndRemedy, c.Reason)
			}

			partlySimulated := programWith(t, examine.LimitedPrefix+"blpop; plain delete")
			partlySimulated.Bounds = explorer.Bounds{Expiries: noExpiry}
			c := concludeLock(t, partlySimulated)
			require.Contains(t, c.Broken, oracle.OwnerOnly)
			require.NotContains(t, c.Broken, oracle.Sound)
			require.Regexp(t, causeAndRemedy, strings.Join(c.NotTested, "\n"))
		})
	}
}
