package beyond_test

import (
	"fmt"
	"os/exec"
	"path"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/testlevel"
)

// One binary has all mutants, each with a copy of its tests, because the compiler and the linker take longer than the
// tests. Each mutant runs in a process of its own, because it may panic. The tests must pass on a copy without a fault.
func TestMutantsAreDetected(t *testing.T) {
	testlevel.Normal(t)
	s, added := newSuite(t), map[string]bool{}
	once := func(name string) bool {
		defer func() { added[name] = true }()
		return !added[name]
	}
	names := map[string]string{} // of the copies
	for i, m := range mutants {
		lock := path.Dir(m.file)
		if !once(lock) && !testlevel.IsLong() { // one mutant of each lock
			continue
		}
		names[m.name] = fmt.Sprint("mutant", i)
		s.addCopy(names[m.name], lock, m.pkg)
		s.edit(path.Join(names[m.name], m.file), m.old, m.new)
		s.addTest(names[m.name], m.test)

		original := "original_" + lock + strings.NewReplacer(".", "_", "/", "").Replace(m.pkg)
		if once(original) {
			s.addCopy(original, lock, m.pkg)
		}
		if once(original + m.test) {
			s.addTest(original, m.test)
		}
	}
	binary := s.build()
	run := func(tests, limit string) (output string, err error) {
		printed, err := exec.CommandContext(t.Context(), binary, "-test.timeout="+limit, "-test.run=^Test$/^"+tests).CombinedOutput()
		return string(printed), err
	}

	output, err := run("original", "5m")
	require.NoError(t, err, "a test fails without a fault:\n%s", output)
	for _, m := range mutants {
		t.Run(m.name, func(t *testing.T) {
			if names[m.name] == "" {
				testlevel.Long(t)
			}
			test := names[m.name] + "." + m.test
			output, err := run(test+"$", "5s") // a mutant may hang
			require.Error(t, err, "no test has failed:\n%s", output)
			require.Contains(t, output, "Test/"+test, "it failed for another reason")
		})
	}
}
