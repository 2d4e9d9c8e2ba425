package terminal

import (
	"os"
	"syscall"
	"unsafe"
)

var getScreen = syscall.NewLazyDLL("kernel32.dll").NewProc("GetConsoleScreenBufferInfo")

// size asks the console for the columns and rows of its window.
func size(file *os.File) (columns, rows int) {
	var screen struct {
		width, height, cursorX, cursorY int16
		attributes                      uint16
		left, top, right, bottom        int16
		maxWidth, maxHeight             int16
	}
	if ok, _, _ := getScreen.Call(file.Fd(), uintptr(unsafe.Pointer(&screen))); ok == 0 {
		return 0, 0
	}
	return int(screen.right-screen.left) + 1, int(screen.bottom-screen.top) + 1
}
