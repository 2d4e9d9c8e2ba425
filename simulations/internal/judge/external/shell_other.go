//go:build !unix && !windows

package external

import (
	"errors"
	"io"
	"os/exec"
)

// start fails, because this system has no shell.
func start(*exec.Cmd, string) (io.Closer, error) { return nil, errors.ErrUnsupported }
