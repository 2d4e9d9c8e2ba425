package stacktrace

import (
	"path"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
)

// Users copy stages 4 and 5 into any package, so only the names of the functions and files identify a copy.
var (
	// lockFunction matches WithLock, the methods of Lock, and the function literals in them.
	lockFunction = regexp.MustCompile(`\.(WithLock|\(\*Lock\)\.\w+)\b`)
	// stageInternals matches, for each file, the methods in which those stages send a script or wait. They set a copy apart
	// from a Lock that the user has written, whose lines matter and whose methods may have the same names.
	stageInternals = map[string]*regexp.Regexp{
		"attempt.go": regexp.MustCompile(`\.\(\*Lock\)\.attemptAsync\b`),
		"cluster.go": regexp.MustCompile(`\.\(\*Lock\)\.run\b`),
		"renew.go":   regexp.MustCompile(`\.\(\*Lock\)\.(renewOnce|renewLoop)\b`),
	}
)

// OfUser returns the frames of the application, without those inside a call of a copied stage. Like an imported stage, a
// copy tells the reader less than the line that calls it.
func OfUser(stack []Frame) []Frame {
	if i := slices.IndexFunc(stack, isStageInternal); i >= 0 {
		stack = stack[i:]
		for len(stack) > 0 && IsLockFunction(stack[0]) {
			stack = stack[1:]
		}
	}
	return slices.DeleteFunc(slices.Clone(stack), func(f Frame) bool { return !IsApplication(f) })
}

// isStageInternal reports whether a frame is in one of stageInternals. The file's name may have a prefix, as in
// lock_cluster.go, which keeps a copy apart from the other files of its package.
func isStageInternal(f Frame) bool {
	for file, methods := range stageInternals {
		if strings.HasSuffix(f.File, file) && methods.MatchString(f.Function) {
			return true
		}
	}
	return false
}

// IsLockFunction reports whether a frame is in a function named WithLock or in a method of a type named Lock.
func IsLockFunction(f Frame) bool { return lockFunction.MatchString(f.Function) }

// IsScriptHelper reports whether a frame is in the helper through which stages 4 and 5 send their scripts. Its line is the
// same for an acquisition and a release, so a reader needs that of its caller.
func IsScriptHelper(f Frame) bool {
	return path.Base(f.File) == "cluster.go" && strings.HasSuffix(f.Function, ".(*Lock).run")
}

// Preferred returns the innermost of the user's frames that is in the package under test, which skips helper packages. If
// that frame is in a test file or there is none, the code under test is elsewhere, so it returns the innermost frame of all.
// own must not be empty.
func Preferred(own []Frame) Frame {
	tested := packageUnderTest()
	i := slices.IndexFunc(own, func(f Frame) bool { return within(f, tested+".", tested+"_test.") })
	if i < 0 || inTest(own[i]) {
		return own[0]
	}
	return own[i]
}

var packageUnderTest = sync.OnceValue(func() string {
	if build, ok := debug.ReadBuildInfo(); ok {
		return strings.TrimSuffix(build.Path, ".test")
	}
	return ""
})
