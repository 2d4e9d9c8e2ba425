//go:build unix && long

package realredis_test

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/realredis"
)

const password = "s3cret/w0rd"

// userServer starts a server with a password and with keys that a race must not touch. It returns its URL
// and a client.
func userServer(t *testing.T) (url string, observer *redis.Client) {
	s := realredis.StartWith(t, redis.Options{Password: password, DB: 3}, "--requirepass", password)
	observer = autoClose(t, s.Client())
	for _, key := range []string{"lock:{order}", "lock:{lab-order}", "other"} {
		require.NoError(t, observer.Set(t.Context(), key, "untouched", 0).Err())
	}
	return fmt.Sprintf("redis://:%s@%s/3", strings.ReplaceAll(password, "/", "%2F"), s.Addr()), observer
}

func requireUntouched(t *testing.T, observer *redis.Client) {
	t.Helper()
	keys, err := contract.KeysOf(observer, "*")
	require.NoError(t, err)
	require.Len(t, keys, 3, "only the keys of the race are deleted")
	for _, key := range keys {
		require.Equal(t, "untouched", observer.Get(t.Context(), key).Val())
	}
	require.NotContains(t, observer.Info(t.Context(), "commandstats").Val(), "flush")
}

// raceCommand returns the command of make race, with REDIS_URL.
func raceCommand(t *testing.T, url, race, lock string) *exec.Cmd {
	program, err := buildLab()
	require.NoError(t, err)
	cmd := limitedCommand(t, program, "race", race, lock)
	cmd.Env = append(os.Environ(), "REDIS_URL="+url)
	return cmd
}

// buildLab builds the lab's program, once. TestMain removes its folder.
var (
	labFolder string
	buildLab  = sync.OnceValues(func() (program string, err error) {
		if labFolder, err = os.MkdirTemp("", "lab"); err != nil {
			return "", err
		}
		program = filepath.Join(labFolder, "lab")
		return program, exec.Command("go", "build", "-o", program, "redislocklab/simulations/locklab").Run()
	})
)

func TestRacesOnTheUsersServer(t *testing.T) {
	url, observer := userServer(t)
	for _, test := range []struct{ race, lock, says string }{
		{"lost-reply", "1", "BROKEN"},
		{"lost-reply", "fenced", "holds"},
		{"crash-before-expire", "article2/setnx-expire", "BROKEN"}, // creates a key without a TTL
		{"failover", "1", "servers of its own"},
		{"misdelete", "quorum", "needs 3 servers"},
	} {
		output, _ := raceCommand(t, url, test.race, test.lock).CombinedOutput()
		require.Contains(t, string(output), test.says)
		require.NotContains(t, string(output), "s3cret")
		requireUntouched(t, observer)
	}
}

// If the server refuses a command, before or during a run, there is no verdict.
func TestRefusedCommandsGiveNoVerdict(t *testing.T) {
	t.Parallel()
	url, observer := userServer(t)
	rights := "+time +dump +pexpiretime +select " + documentedRights(t) + " "
	url = strings.Replace(url, "redis://:"+strings.ReplaceAll(password, "/", "%2F"), "redis://restricted:password", 1)
	for _, test := range []struct{ right, race, lock, says string }{
		{"+time", "gc-pause", "article2/setnx-expire", "the server refuses SETNX: NOPERM"},
		{"-get", "gc-pause", "3", "the server refuses EVAL: NOPERM"},
		{"-incr", "stop-the-world", "fenced", "the server refuses EVAL: NOPERM"},
		{"-subscribe", "handoff", "4", "REDIS_URL: NOPERM"},
		{"resetchannels", "handoff", "5", "REDIS_URL: NOPERM"},
	} {
		createUser(t, observer, "restricted", rights+test.right)
		output, err := raceCommand(t, url, test.race, test.lock).CombinedOutput()
		require.Error(t, err)
		require.Contains(t, string(output), test.says)
		require.NotContains(t, string(output), "BROKEN")
		requireUntouched(t, observer)
		require.NoError(t, observer.Do(t.Context(), "ACL", "DELUSER", "restricted").Err())
	}
}

// If the server pauses for longer than a lease, the run is repeated.
func TestRunIsRepeatedAfterAServerPause(t *testing.T) {
	t.Parallel()
	url, observer := userServer(t)
	cmd := raceCommand(t, url, "misdelete", "2")
	output := new(strings.Builder)
	cmd.Stdout, cmd.Stderr = output, output
	require.NoError(t, cmd.Start())
	awaitKeys(t, observer, 4)
	require.NoError(t, observer.Do(t.Context(), "CLIENT", "PAUSE", "2500").Err())
	require.NoError(t, cmd.Wait(), output)
	require.Contains(t, output.String(), "holds")
	requireUntouched(t, observer)
}

// An interrupted race deletes its keys, including those without a TTL: a lock that never expires, and a
// fencing counter.
func TestInterruptedRaceDeletesItsKeys(t *testing.T) {
	url, observer := userServer(t)
	for _, end := range []syscall.Signal{syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP} {
		for race, lock := range map[string]string{"crash-before-expire": "article2/setnx-expire", "stop-the-world": "fenced"} {
			cmd := raceCommand(t, url, race, lock)
			cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
			require.NoError(t, cmd.Start())
			awaitKeys(t, observer, 4)
			require.NoError(t, syscall.Kill(-cmd.Process.Pid, end))
			require.Error(t, cmd.Wait())
			require.Eventually(t, func() bool { return observer.DBSize(context.Background()).Val() == 3 }, limit, tick)
			requireUntouched(t, observer)
		}
	}
}

// awaitKeys waits until the server has n keys or more.
func awaitKeys(t *testing.T, observer *redis.Client, n int64) {
	require.Eventually(t, func() bool { return observer.DBSize(context.Background()).Val() >= n }, limit, tick)
}
