package stacktrace

import (
	"context"
	"reflect"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
)

const (
	ClientLibrary = "github.com/redis/go-redis/" // begins the names of the functions of go-redis
	JudgedModule  = labFolder + "/judged"        // is the program that the judge builds; the copies of a lock's packages are below it

	labModule    = "redislocklab"
	labFolder    = labModule + "/simulations"
	guardPackage = labFolder + "/internal/judge/intercept."
	shopFolder   = "/simulations/shop/" // has the application of the course
)

var (
	lockFolders = []string{labFolder + "/articles", labFolder + "/beyond", JudgedModule + "/"} // have locks, although they are in labFolder
	libraries   = []string{
		labFolder + "/internal/simulator/bubble/sync.", ClientLibrary, "github.com/alicebob/", "github.com/yuin/", "github.com/stretchr/", "golang.org/x/",
	}
	plumbing = []string{
		"runtime.", "internal/", "sync.", "time.", "net.", "reflect.", ClientLibrary,
		labFolder + "/internal/", labFolder + "/locktest.",
	}
)

// Owner says to whom a line of code belongs while a lock is checked.
type Owner int

const (
	Library Owner = iota // the standard library, the client, and other tools
	Lab
	Lock
)

// OwnerOf returns the owner of a frame. Everything that is neither the lab nor a library is a lock, and so is a test
// file, because tests define locks of their own.
func OwnerOf(f Frame) Owner {
	switch {
	case within(f, libraries...), !within(f, modules()...):
		return Library
	case inTest(f), within(f, lockFolders...), !within(f, labFolder):
		return Lock
	}
	return Lab
}

// InLock returns the innermost frame that belongs to the lock.
func InLock(stack []Frame) (at Frame, found bool) {
	i := slices.IndexFunc(stack, func(f Frame) bool { return OwnerOf(f) == Lock })
	if i < 0 {
		return at, false
	}
	return stack[i], true
}

// ShortName shortens "redislocklab/stage3_lua/exercise.(*Lock).Lock.func1" to "Lock".
func ShortName(function string) string {
	function = function[strings.LastIndex(function, "/")+1:]
	_, name, _ := strings.Cut(function, ".")
	if _, method, found := strings.Cut(name, ")."); found { // of (*Lock)
		name = method
	}
	for _, generated := range []string{".func", ".gowrap", ".deferwrap"} {
		name, _, _ = strings.Cut(name, generated)
	}
	return name
}

// IsApplication reports whether a frame is in a test, in the module under test, or in the shop. While an application is
// checked, the locks of the lab count as libraries, and so does shop.Transact, whose caller tells more about a commit.
func IsApplication(f Frame) bool {
	if inTest(f) || strings.Contains(f.File, shopFolder) {
		return !strings.HasSuffix(f.File, shopFolder+"transact.go")
	}
	module := mainModule()
	return module != labModule && within(f, module+"/", module+".", module+"_test.") // an inlined closure is named after its caller
}

// IsPlumbing reports whether a frame only carries a command or a wait.
func IsPlumbing(f Frame) bool { return within(f, plumbing...) }

func inTest(f Frame) bool { return strings.HasSuffix(f.File, "_test.go") }

func within(f Frame, prefixes ...string) bool {
	return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(f.Function, prefix) })
}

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

var mainModule = sync.OnceValue(func() string {
	if build, ok := debug.ReadBuildInfo(); ok && build.Main.Path != "" {
		return build.Main.Path
	}
	return "command-line-arguments"
})

// A call through one of these functions leaves a mark on the stack. So the code that reads a stack need not know who has
// made the call.

// UnlockUnacquired calls Unlock of a lock that was never acquired, which its author may not expect.
func UnlockUnacquired(ctx context.Context, lock interface{ Unlock(context.Context) error }) error {
	return lock.Unlock(ctx)
}

// UnlockAgain calls Unlock of a lock that has had one since its last acquisition.
func UnlockAgain(ctx context.Context, lock interface{ Unlock(context.Context) error }) error {
	return lock.Unlock(ctx)
}

// ContextWithoutLock calls Context of a lock that is not held.
func ContextWithoutLock(lock interface{ Context() context.Context }) context.Context {
	return lock.Context()
}

// AwaitProgram calls a function that waits for a lock in another language, and has its own time limit.
func AwaitProgram(wait func()) { wait() }

// Passes reports whether a stack has a call of the function, such as AwaitProgram.
func Passes(stack []Frame, function any) bool {
	name := runtime.FuncForPC(reflect.ValueOf(function).Pointer()).Name()
	return slices.ContainsFunc(stack, func(f Frame) bool { return f.Function == name })
}
