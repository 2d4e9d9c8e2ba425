package gobuild

import (
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

// completeAdapter has every call, and no client. The name of the lock says how it behaves.
const completeAdapter = `package main

import (
	"context"
	"errors"
	"os"
	"time"
)

var files []*os.File

func newLabLock(name string) labLock {
	var last time.Duration
	l := labLock{
		Try:    func(_ context.Context, ttl time.Duration) (bool, error) { last = ttl; return name == "a free lock", nil },
		Unlock: func(context.Context) error { return errors.New("not held") },
	}
	if name == "no handle" {
		l.Unlock = func(context.Context) error { panic("nil") }
	}
	if name == "plain" {
		return l
	}
	for name == "leaks" && len(files) < 220 {
		file, _ := os.Open(".")
		files = append(files, file)
	}
	l.Lock = func(ctx context.Context, ttl time.Duration) error {
		if name == "taken" {
			<-ctx.Done()
			return errors.New("busy")
		}
		return l.Unlock(ctx)
	}
	l.Token = func() int64 { return last.Milliseconds() }
	l.Lost = func() bool { return len(files) > 0 }
	return l
}
`

// The runner needs no module, and works in a project for an old Go.
func TestRunnerAnswersEveryCall(t *testing.T) {
	testlevel.Long(t)
	t.Setenv("GOPROXY", "off")
	dir := lockFolder(t, map[string]string{"lock.go": "", "go.mod": "module shop\n\ngo 1.16\n", "adapter.go": completeAdapter})
	path, err := Lock{Root: root, Folder: dir}.BuildAdapter(t.Context(), "adapter.go", t.TempDir())
	require.NoError(t, err)

	alone := exec.Command(path)
	alone.Env = []string{}
	output, err := alone.CombinedOutput()
	require.Error(t, err)
	require.Contains(t, string(output), "start this program with make judge")

	server := miniredis.RunT(t)
	client := redis.NewClient(&redis.Options{Addr: server.Addr()})
	defer client.Close()
	program := exec.Command(path)
	program.Env = []string{"REDIS_HOST=" + server.Host(), "REDIS_PORT=" + server.Port()}
	require.NoError(t, program.Start())
	defer func() { _, _ = program.Process.Kill(), program.Wait() }()
	const all = "ok lock token lost"
	calls := [][2]string{
		{"new plain", "ok"}, {"try 1000", "false"}, {"unlock", "error not held"},
		{"new a free lock", all}, {"try 1500", "true"}, {"token", "1500"}, {"lost", "false"}, {"lock 1000 60000", "error not held"},
		{"new no handle", all}, {"try 1000", "false"}, {"unlock", "error the lock was never acquired: nil"},
		{"new taken", all}, {"lock 1000 10", "false"}, {"new leaks", all}, {"lost", "true"},
	}
	if exists(filepath.FromSlash("/dev/fd")) {
		calls = append(calls, [2]string{"new restarted", all}, [2]string{"lost", "false"})
	}
	for _, call := range calls {
		require.NoError(t, client.RPush(t.Context(), "lab:calls", call[0]).Err())
		result, err := client.BLPop(t.Context(), time.Minute, "lab:results").Result()
		require.NoError(t, err, call[0])
		require.Equal(t, call[1], result[1], call[0])
	}
}

func TestAdapterNeedsModule(t *testing.T) {
	dir := lockFolder(t, map[string]string{"adapter.go": completeAdapter})
	_, err := Lock{Root: root, Folder: dir}.BuildAdapter(t.Context(), "adapter.go", t.TempDir())
	refusal := new(Refusal)
	require.ErrorAs(t, err, &refusal)
	require.Equal(t, noModule, refusal.kind)
	require.Contains(t, refusal.Sentence, "go mod init")
}
