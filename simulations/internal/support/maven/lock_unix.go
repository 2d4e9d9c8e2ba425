//go:build unix

package maven

import (
	"os"
	"syscall"
)

// lock waits until no other process has locked the file. Closing the file unlocks it.
func lock(file *os.File) error { return syscall.Flock(int(file.Fd()), syscall.LOCK_EX) }
