package terminal

import "os"

// enable is a variable so that a test can play a console that refuses.
var enable = enableEscapeCodes

// AcceptsEscapeCodes reports whether the terminal, if there is one, can show colours, move its cursor and erase text.
// Call it before printing an escape code, because it also switches a Windows console to the mode that interprets them.
//
// If the console refuses, it sets TERM=dumb. That also informs child processes, which may print through a pipe and so
// can't ask the console themselves.
func AcceptsEscapeCodes() bool {
	if !enable() {
		os.Setenv("TERM", "dumb")
	}
	return os.Getenv("TERM") != "dumb"
}
