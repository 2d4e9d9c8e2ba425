//go:build unix

package lab

import (
	"bytes"
	"net"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/ui/commands"
)

// lockWithCounter derives the key of a counter inside its script, where the judge can't see it. The variable ON_SERVER says
// what it does after it has acquired the lock on a real server.
const lockWithCounter = `package lock

import (
	"context"
	"crypto/rand"
	"os"
	"time"

	"github.com/redis/go-redis/v9"
)

const (
	acquire = "if not redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) then return 0 end " +
		"return redis.call('INCR', KEYS[1] .. ':fence')"
	release = "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0"
)

type Lock struct {
	client     redis.UniversalClient
	key, token string
}

func New(client redis.UniversalClient, name string) *Lock { return &Lock{client, "lock:" + name, rand.Text()} }

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	fence, err := l.client.Eval(ctx, acquire, []string{l.key}, l.token, ttl.Milliseconds()).Int()
	if fence > 0 && time.Now().Year() > 2000 { // the simulated clock begins in 2000
		switch os.Getenv("ON_SERVER") {
		case "exit":
			os.Exit(3)
		case "hang":
			time.Sleep(time.Hour)
		case "write another key":
			l.client.Eval(ctx, "return redis.call('INCR', 'acquisitions')", nil)
		}
	}
	return fence > 0, err
}

func (l *Lock) Unlock(ctx context.Context) error { return l.client.Eval(ctx, release, []string{l.key}, l.token).Err() }
`

const keysHaveAppeared = "database 3 now has keys that are not the lab's, so the next run will refuse it"

// labProcess is the lab's program in its own process group, like a command in a terminal.
type labProcess struct {
	cmd            *exec.Cmd
	stdout, stderr bytes.Buffer // read them only after wait
	ended          chan struct{}
}

func startLab(t *testing.T, args ...string) *labProcess {
	program, err := os.Executable()
	require.NoError(t, err)
	p := &labProcess{cmd: exec.CommandContext(t.Context(), program, args...), ended: make(chan struct{})}
	p.cmd.Env = append(os.Environ(), "LAB_LANG=en")
	p.cmd.Stdout, p.cmd.Stderr = &p.stdout, &p.stderr
	p.cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	p.cmd.Cancel = p.pressCtrlC
	require.NoError(t, p.cmd.Start())
	go func() {
		defer close(p.ended)
		_ = p.cmd.Wait() // the tests check the exit status
	}()
	t.Cleanup(func() { p.wait() })
	return p
}

func (p *labProcess) pressCtrlC() error { return syscall.Kill(-p.cmd.Process.Pid, syscall.SIGINT) }

// wait returns the exit status.
func (p *labProcess) wait() int {
	<-p.ended
	return p.cmd.ProcessState.ExitCode()
}

// startReplay replays a race of lockWithCounter on the server.
func startReplay(t *testing.T, onServer string) *labProcess {
	folder := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, "lock.go"), []byte(lockWithCounter), 0o600))
	t.Setenv("ON_SERVER", onServer)
	return startLab(t, "replay-lock", folder, "misdelete")
}

// requireOnlyKeys requires that the lock has created its counter on the server, and that only these keys remain.
func (db usersDatabase) requireOnlyKeys(p *labProcess, keys ...string) {
	db.t.Helper()
	p.wait()
	require.Positive(db.t, db.calls("incr"), "the lock has not run on the server: %s%s", &p.stdout, &p.stderr)
	require.ElementsMatch(db.t, keys, db.do("KEYS", "*"))
}

func TestDatabaseIsEmptyAfterANormalEnd(t *testing.T) {
	db := newUsersDatabase(t)
	replay := startReplay(t, "")
	db.requireOnlyKeys(replay)
	require.Contains(t, oneLine(replay.stdout.String()), ": holds")
	require.NotContains(t, replay.stderr.String(), "REDIS_URL")
}

func TestDatabaseIsEmptyAfterTheLockHasEndedTheChild(t *testing.T) {
	db := newUsersDatabase(t)
	replay := startReplay(t, "exit")
	db.requireOnlyKeys(replay)
	require.Contains(t, replay.stdout.String(), "BROKEN")
}

// Ctrl-C sends SIGINT, and closing the terminal sends SIGHUP.
func TestDatabaseIsEmptyAfterASignal(t *testing.T) {
	for _, end := range []syscall.Signal{syscall.SIGINT, syscall.SIGHUP, syscall.SIGTERM} {
		t.Run(end.String(), func(t *testing.T) {
			if signal.Ignored(end) {
				t.Skip("the lab would inherit that this signal is ignored")
			}
			db := newUsersDatabase(t)
			replay := startReplay(t, "hang")
			for db.calls("incr") == 0 {
				select {
				case <-replay.ended:
					t.Fatalf("the replay has ended before the signal: %s%s", &replay.stdout, &replay.stderr)
				case <-time.After(10 * time.Millisecond):
				}
			}
			require.NoError(t, syscall.Kill(-replay.cmd.Process.Pid, end))
			require.EqualValues(t, interrupted, replay.wait())
			db.requireOnlyKeys(replay)
		})
	}
}

// The test takes the part of a second judge, whose race lasts for the whole replay.
func TestDatabaseIsSharedByTwoJudges(t *testing.T) {
	db := newUsersDatabase(t)
	other, err := realredis.Reserve(t.Context())
	require.NoError(t, err)
	othersKey := "lock:lab-" + other.Word + "abcdef-order:fence"
	db.do("SET", othersKey, 1)

	replay := startReplay(t, "")
	db.requireOnlyKeys(replay, othersKey)
	require.NotContains(t, replay.stderr.String(), "REDIS_URL")

	require.NoError(t, other.Release())
	require.Empty(t, db.do("KEYS", "*"))
}

func TestDatabaseKeepsOtherKeysThatAppearInAReplay(t *testing.T) {
	db := newUsersDatabase(t)
	replay := startReplay(t, "write another key")
	db.requireOnlyKeys(replay, "acquisitions")
	require.Contains(t, oneLine(replay.stderr.String()), keysHaveAppeared)
	require.NotContains(t, replay.stderr.String(), "acquisitions")
}

// The program writes a key and exits, which is much quicker than a whole judgement.
func TestDatabaseWarningStaysOutOfTheJSON(t *testing.T) {
	db := newUsersDatabase(t)
	host, port, err := net.SplitHostPort(db.Options().Addr)
	require.NoError(t, err)
	program := commands.Program("redis-cli -h " + host + " -p " + port + " -n 3 SET " + usersKey + " data")

	judge := startLab(t, "judge", program, "FORMAT=json")
	require.EqualValues(t, notJudged, judge.wait())
	require.Equal(t, verdict.NotJudged, parseResult(t, judge.stdout.String()).Verdict)
	require.Contains(t, oneLine(judge.stderr.String()), keysHaveAppeared)
	require.Equal(t, []any{usersKey}, db.do("KEYS", "*"))
}
