package stacktrace

import (
	"slices"
	"strings"
)

// IsGroup reports whether a frame belongs to sync.WaitGroup or errgroup, whose Go methods contain their caller's go statement.
// Only its file identifies errgroup, because the judge copies that package to another import path.
func IsGroup(f Frame) bool {
	return within(f, "sync.(*WaitGroup).") || strings.HasSuffix(f.File, "/errgroup/errgroup.go")
}

// PassedToGroup returns the frame of the function that was passed to a group's Go method, if one has started the goroutine.
// It is the best substitute for the caller of Go, which a stack does not show.
func PassedToGroup(g Goroutine) (Frame, bool) {
	if !IsGroup(g.CreatedBy) {
		return Frame{}, false
	}
	for _, f := range slices.Backward(g.Frames) {
		isGuard := within(f, "reflect.", guardPackage) // see intercept.Guard
		if !IsGroup(f) && !isGuard {
			return f, true
		}
	}
	return Frame{}, false
}
