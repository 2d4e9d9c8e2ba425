package stacktrace

import (
	"runtime"
	"strings"
)

// CurrentGoroutine returns the calling goroutine's number.
func CurrentGoroutine() string {
	var header [40]byte
	return GoroutineIn(string(header[:runtime.Stack(header[:], false)]))
}

// GoroutineIn returns the number in "goroutine 35 [running]:".
func GoroutineIn(header string) string {
	number, _, _ := strings.Cut(strings.TrimPrefix(header, "goroutine "), " ")
	return number
}
