//go:build unix && long

package realredis_test

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/realredis"
)

// TestAbnormalEnd is the second process of TestServersEndWithTheirTest. It starts five servers, pauses one,
// kills one, and ends as REALREDIS_END says.
func TestAbnormalEnd(t *testing.T) {
	end := os.Getenv("REALREDIS_END")
	if end == "" {
		t.Skip("for TestServersEndWithTheirTest")
	}
	sentinel := realredis.StartSentinel(t)
	for _, s := range append(sentinel.Sentinels, sentinel.Primary, sentinel.Replica) {
		fmt.Printf("server %d %s\n", s.Pid, s.Dir)
	}
	sentinel.Replica.Pause()
	sentinel.Primary.Kill() // its folder still exists
	fmt.Println("ready")
	switch end {
	case "panic":
		panic("REALREDIS_END=panic")
	case "failure":
		t.FailNow()
	}
	time.Sleep(time.Hour)
}

// No server and no folder is left, however a test ends.
func TestServersEndWithTheirTest(t *testing.T) {
	realredis.Start(t) // skips this test without redis-server
	for name, end := range map[string]func(p *os.Process) error{
		"panic":     nil,
		"failure":   nil,
		"timeout":   nil, // see -test.timeout below
		"killed":    func(p *os.Process) error { return p.Kill() },
		"interrupt": func(p *os.Process) error { return syscall.Kill(-p.Pid, syscall.SIGINT) }, // Ctrl-C signals the whole group
		"terminate": func(p *os.Process) error { return p.Signal(syscall.SIGTERM) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			executable, err := os.Executable()
			require.NoError(t, err)
			cmd := exec.Command(executable, "-test.run=^TestAbnormalEnd$", "-test.timeout=20s")
			cmd.Env = append(os.Environ(), "REALREDIS_END="+name)
			cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
			out, err := cmd.StdoutPipe()
			require.NoError(t, err)
			require.NoError(t, cmd.Start())
			folders := map[int]string{} // by the process number of the server
			lines := bufio.NewScanner(out)
			for lines.Scan() && lines.Text() != "ready" {
				var pid int
				var dir string
				if n, _ := fmt.Sscanf(lines.Text(), "server %d %s", &pid, &dir); n == 2 {
					folders[pid] = dir
				}
			}
			require.Len(t, folders, 5)
			if end != nil {
				require.NoError(t, end(cmd.Process))
			}
			_, _ = io.Copy(io.Discard, out)
			require.Error(t, cmd.Wait())
			require.Eventually(t, func() bool {
				for pid, dir := range folders {
					if _, err := os.Stat(dir); runs(pid) || !errors.Is(err, os.ErrNotExist) {
						return false
					}
				}
				return true
			}, limit, tick, "a server or its folder is left")
		})
	}
}

// runs reports whether a redis-server has this process number.
func runs(pid int) bool {
	process, _ := exec.Command("ps", "-o", "stat=,comm=", "-p", fmt.Sprint(pid)).Output()
	return strings.Contains(string(process), "redis-server") && !strings.HasPrefix(string(process), "Z")
}
