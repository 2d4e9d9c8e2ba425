// Package testlevel assigns tests to three levels. Each level includes the ones before it.
//
//   - Quick, with go test -short: the stages, the races, every lesson, and one small case of each mechanism.
//   - Normal, with go test: also every correct answer, and the other tests on the simulated clock, with small bounds.
//   - Long, with go test -tags long: also real servers, other languages, the browser, all mutants and wide explorations.
//
// A test that uses nothing of this package is quick. The first two levels need only Go and make, and must pass on a busy
// machine, so a test that depends on real time is long.
package testlevel

import "testing"

// Normal skips the test at the quick level.
func Normal(t testing.TB) {
	t.Helper()
	if testing.Short() {
		t.Skip("runs without -short")
	}
}

// Long skips the test below the long level.
func Long(t testing.TB) {
	t.Helper()
	if !IsLong() {
		t.Skip("runs with -tags long, and without -short")
	}
}

// IsLong reports whether the long tests run.
func IsLong() bool { return hasLongTag && !testing.Short() }

// Choose returns the value for the level that runs, such as a bound of an exploration.
func Choose[T any](quick, normal, long T) T {
	switch {
	case testing.Short():
		return quick
	case hasLongTag:
		return long
	}
	return normal
}
