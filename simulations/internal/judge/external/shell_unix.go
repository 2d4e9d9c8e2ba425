//go:build unix

package external

import (
	"io"
	"os"
	"os/exec"
	"syscall"
)

// supervised runs a command, and kills it and all processes that it has started when file 3 is closed. The kernel closes
// that file even if the lab is killed.
const supervised = `
{ read -r _; kill -9 -$$; } <&3 >/dev/null 2>&1 &
exec 3<&-
eval "$1"
`

// start starts a command with a shell. Close ends it.
func start(c *exec.Cmd, command string) (io.Closer, error) {
	c.Path, c.Args = "/bin/sh", []string{"sh", "-c", supervised, "sh", command}
	c.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	end, running, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer end.Close()
	c.ExtraFiles = []*os.File{end}
	if err := c.Start(); err != nil {
		running.Close()
		return nil, err
	}
	return running, nil
}
