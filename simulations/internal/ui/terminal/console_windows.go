package terminal

import (
	"os"
	"syscall"
)

var setConsoleMode = syscall.NewLazyDLL("kernel32.dll").NewProc("SetConsoleMode")

// escapeCodesMode is ENABLE_VIRTUAL_TERMINAL_PROCESSING, and ENABLE_PROCESSED_OUTPUT, which it depends on.
const escapeCodesMode = 0x4 | 0x1

// IsTerminal reports whether file is a console.
func IsTerminal(file *os.File) bool {
	var mode uint32
	return syscall.GetConsoleMode(syscall.Handle(file.Fd()), &mode) == nil
}

// enableEscapeCodes returns false if stdout or stderr is a console that refuses to interpret escape codes. It uses the
// process's handles, because the lab's program replaces os.Stdout.
func enableEscapeCodes() bool {
	for _, handle := range []syscall.Handle{syscall.Stdout, syscall.Stderr} {
		var mode uint32
		if syscall.GetConsoleMode(handle, &mode) != nil {
			continue // a file or a pipe
		}
		if ok, _, _ := setConsoleMode.Call(uintptr(handle), uintptr(mode|escapeCodesMode)); ok == 0 {
			return false
		}
	}
	return true
}
