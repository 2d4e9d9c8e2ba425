package redisserver

import (
	"bufio"
	"fmt"
	"io"
	"os/exec"
	"strconv"

	"redislocklab/simulations/internal/support/i18n"
)

// supervisor is the parent process of a redis-server. It starts and kills the server on request. When this
// process ends, for whatever reason, the supervisor kills the server and removes its folder.
type supervisor struct {
	cmd    *exec.Cmd
	input  io.WriteCloser
	output *bufio.Scanner
}

// The supervisor is in a process group of its own, so that Ctrl-C does not reach it. It ignores SIGHUP,
// which such a group receives when its parent ends while one of its processes is paused. It also ignores
// SIGPIPE, because its parent may end before reading an answer.
//
// A server that has exited still accepts "kill -0" until the shell has reaped it. Waiting for a subshell does that.
const supervisorScript = `
trap '' HUP PIPE
dir=$1; shift
end() { [ -z "$pid" ] || { kill -9 $pid; wait $pid; pid=; } 2>/dev/null; }
while read -r order; do
  case $order in
  start) "$@" >"$dir/log" 2>&1 & pid=$! ;;
  check) (:); kill -0 $pid 2>/dev/null || pid= ;;
  kill) end ;;
  esac
  echo "${pid:-0}"
done
end
rm -rf "$dir"
`

// supervise starts a supervisor for a server with this command line.
func supervise(dir string, command []string) (*supervisor, error) {
	cmd := exec.Command("/bin/sh", append([]string{"-c", supervisorScript, "supervisor", dir}, command...)...)
	cmd.SysProcAttr = ownProcessGroup()
	cmd.Env = append(cmd.Environ(), "LC_ALL=C") // newer servers exit if the user's locale is not installed
	input, err := cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	output, err := cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	return &supervisor{cmd, input, bufio.NewScanner(output)}, cmd.Start()
}

// send sends "start", "check" or "kill" and waits until that is done. It returns the server's process ID, or 0 if the
// server is not running.
func (s *supervisor) send(order string) (pid int, err error) {
	if _, err := fmt.Fprintln(s.input, order); err != nil || !s.output.Scan() {
		return 0, i18n.Errorf("the shell that supervises the server has exited")
	}
	return strconv.Atoi(s.output.Text())
}

// close ends the supervisor and waits until it has cleaned up.
func (s *supervisor) close() {
	_ = s.input.Close()
	_ = s.cmd.Wait()
}
