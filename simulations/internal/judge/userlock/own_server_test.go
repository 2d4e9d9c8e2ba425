package userlock

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/alicebob/miniredis/v2/server"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

// runOldServer takes the arguments of redis-server and answers INFO as Redis 6.2 does.
func runOldServer() {
	old, err := server.NewServer("127.0.0.1:" + os.Args[slices.Index(os.Args, "--port")+1])
	if err != nil {
		panic(err)
	}
	_ = old.Register("INFO", func(client *server.Peer, _ string, _ []string) {
		client.WriteBulk(fmt.Sprintf("# Server\r\nredis_version:6.2.14\r\nprocess_id:%d\r\n", os.Getpid()))
	})
	select {}
}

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
			for _, behaviour := range []string{renewingPrefix, limitedPrefix + "header"} {
				c := concludeLock(t, programWith(t, behaviour))
				require.Equal(t, verdict.NotJudged, c.Verdict, c.Crash)
				require.Regexp(t, causeAndRemedy, c.Reason)
			}

			partlySimulated := programWith(t, limitedPrefix+"blpop; plain delete")
			partlySimulated.Bounds = explorer.Bounds{Expiries: noExpiry}
			c := concludeLock(t, partlySimulated)
			require.Contains(t, c.Broken, oracle.OwnerOnly)
			require.NotContains(t, c.Broken, oracle.Sound)
			require.Regexp(t, causeAndRemedy, strings.Join(c.NotTested, "\n"))
		})
	}
}
