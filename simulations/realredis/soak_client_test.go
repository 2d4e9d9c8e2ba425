//go:build unix && long

package realredis_test

import (
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"syscall"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/realredis"
	renewal "redislocklab/stage5_renewal"
)

// process is a second process with one client, which acquires the lock again and again. All processes
// write their events to one pipe, a line for each:
//
//	7 waits
//	7 enters 132    after so many milliseconds
//	7 loses         the lock has reported its loss
//	7 leaves
//	7 paused        written by the process that paused or killed it
//	7 killed
//
// The order of the lines is the order of the events.
type process struct {
	*exec.Cmd
	name  int
	stdin io.Closer // the process ends when this is closed, and so also when this process ends
}

// launch starts a process with one of the roles. It stays in the critical section for about work.
func launch(t *testing.T, role string, server *realredis.Server, events *os.File, name int, work time.Duration) *process {
	t.Helper()
	executable, err := os.Executable()
	require.NoError(t, err)
	p := &process{Cmd: exec.Command(executable), name: name}
	p.Env = append(os.Environ(), "REALREDIS_ROLE="+role, "REALREDIS_ADDR="+server.Addr(),
		fmt.Sprintf("REALREDIS_NAME=%d", name), "REALREDIS_WORK="+work.String())
	p.ExtraFiles = []*os.File{events}
	p.Stderr = os.Stderr
	stdin, err := p.StdinPipe()
	require.NoError(t, err)
	p.stdin = stdin
	require.NoError(t, p.Start())
	return p
}

// pause stops the process for longer than its lease. Another process resumes it, even if this one has
// ended by then.
func (p *process) pause(t *testing.T, events *os.File) {
	resume := exec.Command("sh", "-c", fmt.Sprintf("sleep %.1f; kill -CONT %d", (3*lease/2).Seconds(), p.Process.Pid))
	resume.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} // Ctrl-C does not reach it
	require.NoError(t, resume.Start())
	_ = p.Process.Signal(syscall.SIGSTOP)
	fmt.Fprintf(events, "%d paused\n", p.name)
	go func() { _ = resume.Wait() }()
}

// kill ends the process with SIGKILL.
func (p *process) kill(events *os.File) {
	_ = p.Process.Kill()
	_ = p.Wait()
	_ = p.stdin.Close()
	fmt.Fprintf(events, "%d killed\n", p.name)
}

func runLocker() {
	client := redis.NewClient(&redis.Options{Addr: os.Getenv("REALREDIS_ADDR"), MaxRetries: -1})
	useForever(renewal.New(client, "soak"))
}

// runIntruder uses a lock without exclusion, to test the soak itself.
func runIntruder() { useForever(noExclusion{}) }

type noExclusion struct{}

func (noExclusion) TryLock(context.Context, time.Duration) (bool, error) { return true, nil }
func (noExclusion) Lock(context.Context, time.Duration) error            { return nil }
func (noExclusion) Unlock(context.Context) error                         { return nil }
func (noExclusion) Context() context.Context                             { return context.Background() }

// useForever acquires and releases the lock until stdin is closed.
func useForever(lock renewingLock) {
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin)
		os.Exit(0)
	}()
	work, err := time.ParseDuration(os.Getenv("REALREDIS_WORK"))
	if err != nil {
		panic(err)
	}
	events := os.NewFile(3, "events")
	report := func(format string, args ...any) {
		fmt.Fprintf(events, os.Getenv("REALREDIS_NAME")+" "+format+"\n", args...)
	}
	ctx := context.Background()
	for {
		report("waits")
		start := time.Now()
		if err := lock.Lock(ctx, lease); err != nil {
			_ = lock.Unlock(ctx) // Redis may have granted it
			continue
		}
		report("enters %d", time.Since(start).Milliseconds())
		stay := work/2 + rand.N(work)
		if rand.IntN(100) == 0 {
			stay = 2 * lease // the watchdog must keep it
		}
		select {
		case <-lock.Context().Done():
			report("loses")
		case <-time.After(stay):
			report("leaves")
		}
		for range 3 { // after a broken connection, Redis may not have executed the first Unlock
			if lock.Unlock(ctx) == nil {
				break
			}
		}
	}
}
