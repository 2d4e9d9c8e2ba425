//go:build darwin || dragonfly || freebsd || linux || netbsd || openbsd

package terminal

import (
	"os"
	"syscall"
	"unsafe"
)

// size asks the terminal for its columns and rows.
func size(file *os.File) (columns, rows int) {
	var answer struct{ rows, columns, width, height uint16 }
	_, _, failed := syscall.Syscall(syscall.SYS_IOCTL, file.Fd(), syscall.TIOCGWINSZ, uintptr(unsafe.Pointer(&answer)))
	if failed != 0 {
		return 0, 0
	}
	return int(answer.columns), int(answer.rows)
}
