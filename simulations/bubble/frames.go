package bubble

import (
	"runtime/debug"
	"slices"
	"strings"
	"sync"

	"redislocklab/simulations/stacktrace"
)

// owner says to whom a line of code belongs.
type owner int

const (
	library owner = iota // the standard library, the client, and other tools
	lab
	lock
)

// ownerOf returns the owner of a frame. Everything that is neither the lab nor a library is a lock,
// and so is a test file, because tests define locks of their own.
func ownerOf(f stacktrace.Frame) owner {
	within := func(prefix string) bool { return strings.HasPrefix(f.Function, prefix) }
	switch {
	case slices.ContainsFunc(libraries, within), !slices.ContainsFunc(modules(), within):
		return library
	case strings.HasSuffix(f.File, "_test.go"), slices.ContainsFunc(lockFolders, within), !within(labFolder):
		return lock
	}
	return lab
}

const (
	labFolder     = "redislocklab/simulations"
	clientLibrary = "github.com/redis/go-redis/"
)

var (
	lockFolders = []string{labFolder + "/articles", labFolder + "/beyond"}
	libraries   = []string{labFolder + "/bubble/sync.", clientLibrary, "github.com/alicebob/", "github.com/yuin/", "github.com/stretchr/", "golang.org/x/"}
)

// modules are the modules of this program, without the standard library.
var modules = sync.OnceValue(func() []string {
	all := []string{"main.", "command-line-arguments"}
	if build, ok := debug.ReadBuildInfo(); ok {
		for _, m := range append(build.Deps, &build.Main) {
			all = append(all, m.Path)
		}
	}
	return all
})

// LockLine returns the line of the lock that made a call, "lock.go:71". callers is what runtime.Callers has stored there.
func LockLine(callers []uintptr) string {
	if at, found := lockFrame(stacktrace.Callers(callers)); found {
		return at.String()
	}
	return ""
}

// lockFrame returns the innermost frame that belongs to the lock.
func lockFrame(stack []stacktrace.Frame) (at stacktrace.Frame, found bool) {
	i := slices.IndexFunc(stack, func(f stacktrace.Frame) bool { return ownerOf(f) == lock })
	if i < 0 {
		return at, false
	}
	return stack[i], true
}
