// Package solutiontest lets the test in an exercise's folder check the solution. The stages can't import internal packages.
package solutiontest

import (
	"testing"

	"redislocklab/simulations/internal/cli/lab"
)

// CheckSolution fails t unless the exercise in the current folder is solved. It skips t if the starter is unchanged.
func CheckSolution(t *testing.T) {
	t.Helper()
	lab.CheckSolution(t)
}
