//go:build unix && long

package realredis_test

import (
	"context"
	"fmt"
	"os"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/realredis"
	renewal "redislocklab/stage5_renewal"
)

// The holder is frozen until its key has expired. With one processor, its work then continues before any timer fires.
func TestFrozenHolderLearnsOfTheLossAtOnce(t *testing.T) {
	server := realredis.Start(t)
	observer := autoClose(t, server.Client())
	executable, err := os.Executable()
	require.NoError(t, err)
	var output strings.Builder
	holder := limitedCommand(t, executable)
	holder.Env = append(os.Environ(), "REALREDIS_ROLE=frozen", "REALREDIS_ADDR="+server.Addr(), "GOMAXPROCS=1")
	holder.Stdout, holder.Stderr = &output, os.Stderr
	require.NoError(t, holder.Start())

	// The watchdog keeps the key for as long as the holder runs, so the key is gone only once the holder is frozen.
	require.Eventually(t, func() bool {
		return observer.Exists(t.Context(), "working").Val() == 1 && observer.Exists(t.Context(), "lock:{frozen}").Val() == 0
	}, limit, tick)
	require.NoError(t, holder.Process.Signal(syscall.SIGCONT))
	require.NoError(t, holder.Wait())
	require.Equal(t, fmt.Sprintln(context.Canceled, renewal.ErrLost), output.String())
}

// runFrozenHolder freezes itself during its work, and prints what its first check finds when it resumes.
func runFrozenHolder() {
	client := redis.NewClient(&redis.Options{Addr: os.Getenv("REALREDIS_ADDR")})
	_ = renewal.WithLock(context.Background(), client, "frozen", lease, limit, func(ctx context.Context) error {
		client.Set(ctx, "working", 1, 0)
		began := time.Now()
		_ = syscall.Kill(os.Getpid(), syscall.SIGSTOP)
		// Kill can return before the process stops. A sleep would let the timers fire first, so this loop spins.
		for time.Since(began) < lease {
		}
		fmt.Println(ctx.Err(), context.Cause(ctx))
		return nil
	})
}
