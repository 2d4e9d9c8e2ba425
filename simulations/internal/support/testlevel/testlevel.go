// Package testlevel assigns tests to two levels.
//
//   - Quick, with go test: the stages, the races, every lesson, and one small case of each mechanism.
//   - Long, with go test -tags long: everything, including every exercise solution, wide explorations, mutants, real
//     servers, other languages and the browser.
//
// A test is quick unless it uses this package. The quick level needs only Go and make, and must pass on a busy machine,
// so a test that depends on real time is long. The flag -short selects the quick level even if the tag is set.
package testlevel

import "testing"

// Long skips the test at the quick level.
func Long(t testing.TB) {
	t.Helper()
	if !IsLong() {
		t.Skip("runs with -tags long, and without -short")
	}
}

// IsLong reports whether the long tests run.
func IsLong() bool { return hasLongTag && !testing.Short() }

// Choose returns the value for the level that runs, such as a bound of an exploration.
func Choose[T any](quick, long T) T {
	if IsLong() {
		return long
	}
	return quick
}
