//go:build unix && long

package realredis_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/redisserver"
	"redislocklab/simulations/locks"
)

const (
	lease = time.Second
	limit = 30 * time.Second // more than anything takes, even on a busy machine
	tick  = 5 * time.Millisecond
)

// autoClose closes the client at the end of the test, and returns it.
func autoClose[C io.Closer](t *testing.T, client C) C {
	t.Cleanup(func() { _ = client.Close() })
	return client
}

// within returns a context with a deadline, so that a test with a wrong expectation fails instead of hanging.
func within(t *testing.T, timeout time.Duration) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), timeout)
	t.Cleanup(cancel)
	return ctx
}

// limitedCommand returns a command whose process is killed when the test ends. If it is still running after limit, it is
// killed then and the test fails, even if the test expects an error from it.
func limitedCommand(t *testing.T, program string, args ...string) *exec.Cmd {
	ctx := within(t, limit)
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Cancel = func() error {
		if errors.Is(ctx.Err(), context.DeadlineExceeded) {
			t.Errorf("%s is still running after %s", cmd, limit)
		}
		return cmd.Process.Kill()
	}
	cmd.WaitDelay = limit / 10 // a child of the process may keep its output open
	return cmd
}

// lockAsync calls Lock in the background. The result arrives in the channel; read it with await, which has a timeout.
func lockAsync(lock locks.Waiter, lease time.Duration) <-chan error {
	done := make(chan error, 1)
	go func() { done <- lock.Lock(context.Background(), lease) }()
	return done
}

// await returns the result of a background call, or an error if there is none within limit.
func await(done <-chan error) error {
	select {
	case err := <-done:
		return err
	case <-time.After(limit):
		return context.DeadlineExceeded
	}
}

// awaitQueue waits until so many waiters are in the queue of the lock with this key.
func awaitQueue(t *testing.T, observer redis.UniversalClient, key string, waiters int64) {
	t.Helper()
	inQueue := func() bool { return observer.LLen(t.Context(), key+":waiters").Val() == waiters }
	require.Eventually(t, inQueue, limit, tick, "the waiters have not joined the queue")
}

// TestMain also runs the second process that some tests need: it is the same test binary with a role.
func TestMain(m *testing.M) {
	if run, ok := roles[os.Getenv("REALREDIS_ROLE")]; ok {
		run()
		return
	}
	if server, err := redisserver.StartForRaces(); err == nil {
		server.Close()
	} else if !errors.Is(err, redisserver.ErrMissing) { // otherwise, each test skips or fails by itself
		fmt.Fprintf(os.Stderr, "%v.\nPut a working redis-server 7.0 or later first in your PATH.\n", err)
		os.Exit(1)
	}
	status := m.Run()
	_ = os.RemoveAll(labFolder)
	os.Exit(status)
}

// roles are the programs of a second process.
var roles = map[string]func(){
	"locker":   runLocker,
	"intruder": runIntruder,
	"frozen":   runFrozenHolder,
	"waiters":  runWaiters,
}
