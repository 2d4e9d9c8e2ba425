//go:build !windows

package terminal

import "os"

// IsTerminal reports whether file is a terminal.
func IsTerminal(file *os.File) bool {
	info, err := file.Stat()
	if err != nil || info.Mode()&os.ModeCharDevice == 0 {
		return false
	}
	null, err := os.Stat(os.DevNull) // it is a character device, too
	return err != nil || !os.SameFile(info, null)
}

// enableEscapeCodes has nothing to do, because only Windows has a mode for them.
func enableEscapeCodes() bool { return true }
