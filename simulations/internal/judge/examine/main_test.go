package examine

import (
	"fmt"
	"os"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/alicebob/miniredis/v2/server"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
)

// The test binary is also the judge of a program, and the program.
func TestMain(m *testing.M) {
	Main()
	if behaviour := os.Getenv("PROGRAM_BEHAVIOUR"); behaviour != "" {
		if words, limited := strings.CutPrefix(behaviour, LimitedPrefix); limited {
			runLimitedProgram(words)
		} else if bug, renews := strings.CutPrefix(behaviour, RenewingPrefix); renews {
			runRenewingProgram(bug)
		} else if behaviour == "old server" {
			runOldServer()
		} else {
			runProgram(behaviour)
		}
		return
	}
	_ = os.Unsetenv("REDIS_URL") // tests use only servers that they start
	os.Exit(m.Run())
}

// CommandFor returns the command that starts the test binary as a program.
func CommandFor(t *testing.T, behaviour string) string {
	path, err := os.Executable()
	require.NoError(t, err)
	if runtime.GOOS == "windows" {
		return `set "PROGRAM_BEHAVIOUR=` + behaviour + `" && "` + path + `"`
	}
	return "PROGRAM_BEHAVIOUR='" + behaviour + "' " + path
}

// programSession returns a session in this process, for the program that the command starts.
func programSession(t *testing.T, command string) *session {
	return &session{t: t, Request: Request{Program: command, Bounds: explorer.Bounds{Faults: 1}}}
}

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
