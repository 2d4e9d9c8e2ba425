package beyond_test

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

// One binary has all mutants, each with a copy of its tests, because the compiler and the linker take longer than the
// tests. Each mutant runs in a process of its own, because it may panic. The tests must pass on a copy without a fault.
func TestMutantsAreDetected(t *testing.T) {
	testlevel.Long(t)
	s, added := newSuite(t), map[string]bool{}
	once := func(name string) bool {
		defer func() { added[name] = true }()
		return !added[name]
	}
	names := map[string]string{} // of the copies
	var controls []string        // the tests on copies without a fault
	for i, m := range mutants {
		lock := path.Dir(m.file)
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
			controls = append(controls, original+"."+m.test)
		}
	}
	binary := s.build()
	run := func(tests string, flags ...string) (output string, err error) {
		printed, err := exec.CommandContext(t.Context(), binary, append(flags, "-test.run=^Test$/^"+tests)...).CombinedOutput()
		return string(printed), err
	}

	output, err := run("original", "-test.v", "-test.timeout=5m")
	require.NoError(t, err, "a test fails without a fault:\n%s", output)
	for _, test := range controls {
		require.Contains(t, output, "--- PASS: Test/"+test+" ", "a skipped test detects nothing")
	}
	for _, m := range mutants {
		t.Run(m.name, func(t *testing.T) {
			test := names[m.name] + "." + m.test
			output, err := run(test+"$", "-test.timeout=5s") // a mutant may hang
			require.Error(t, err, "no test has failed:\n%s", output)
			require.Contains(t, output, "Test/"+test, "it failed for another reason")
		})
	}
}

const (
	beyondPath = "redislocklab/simulations/beyond"
	suitePath  = beyondPath + "/mutants"
)

// suite is a test package. It runs the tests of locks on copies of these locks. All its files exist only in an overlay.
type suite struct {
	t              *testing.T
	folder         string            // of the copies
	overlay        map[string]string // path in the folder of this package -> copy
	imports, calls string
}

func newSuite(t *testing.T) *suite {
	return &suite{t: t, folder: t.TempDir(), overlay: map[string]string{}}
}

// addCopy copies a lock, and the tests of pkg. The tests in "." and ".." get the lock from package beyond.
func (s *suite) addCopy(name, lock, pkg string) {
	target := path.Join(suitePath, name)
	imports := []string{strconv.Quote(path.Join(beyondPath, lock)), strconv.Quote(path.Join(target, lock))}
	if pkg == "." || pkg == ".." {
		imports = append(imports, strconv.Quote(beyondPath), strconv.Quote(target))
		s.copyFiles(".", name, false, imports)
	}
	s.copyFiles(lock, path.Join(name, lock), false, nil)
	s.copyFiles(pkg, path.Join(name, "tests"), true, imports)
	s.imports += fmt.Sprintf("import %s %q\n", name, path.Join(target, "tests"))
}

// addTest adds a test of a copy.
func (s *suite) addTest(name, test string) {
	s.calls += fmt.Sprintf("\tt.Run(%q, %s.%s)\n", name+"."+test, name, test)
}

// copyFiles copies the tests of a folder, or all other files. In the copy, tests are ordinary files, so that they can be
// imported.
func (s *suite) copyFiles(from, to string, tests bool, replace []string) {
	entries, err := os.ReadDir(from)
	require.NoError(s.t, err)
	for _, entry := range entries {
		name, isTest := strings.CutSuffix(entry.Name(), "_test.go")
		if entry.IsDir() || isTest != tests || strings.HasPrefix(name, "mutants") {
			continue
		}
		if isTest {
			name += ".go"
		}
		text, err := os.ReadFile(filepath.Join(from, entry.Name()))
		require.NoError(s.t, err)
		if strings.HasPrefix(string(text), "package simulations\n") { // these tests need the unexported names of their package
			continue
		}
		s.write(path.Join(to, name), strings.NewReplacer(replace...).Replace(string(text)))
	}
}

// edit replaces a text that the file contains once.
func (s *suite) edit(file, old, new string) {
	text, err := os.ReadFile(s.overlay[file])
	require.NoError(s.t, err)
	require.Equal(s.t, 1, strings.Count(string(text), old), "%s does not contain once:\n%s", file, old)
	s.write(file, strings.Replace(string(text), old, new, 1))
}

func (s *suite) write(file, text string) {
	if s.overlay[file] == "" {
		s.overlay[file] = filepath.Join(s.folder, fmt.Sprint(len(s.overlay), path.Ext(file)))
	}
	require.NoError(s.t, os.WriteFile(s.overlay[file], []byte(text), 0o644))
}

// build returns the test binary. The compiler does not optimize the copies, because that would take most of the time.
func (s *suite) build() (binary string) {
	s.write("mutants_test.go", "package mutants\n\nimport \"testing\"\n"+s.imports+"\nfunc Test(t *testing.T) {\n"+s.calls+"}\n")
	replace := map[string]string{}
	for file, with := range s.overlay {
		path, err := filepath.Abs(filepath.Join("mutants", file))
		require.NoError(s.t, err)
		replace[path] = with
	}
	overlay, err := json.Marshal(map[string]any{"Replace": replace})
	require.NoError(s.t, err)
	file := filepath.Join(s.folder, "overlay.json")
	require.NoError(s.t, os.WriteFile(file, overlay, 0o644))

	binary = filepath.Join(s.folder, "mutants.test")
	output, err := exec.CommandContext(s.t.Context(), "go", "test", "-c", "-o", binary, "-tags=long", "-vet=off", "-overlay", file,
		"-gcflags="+suitePath+"/...=-N -l -dwarf=false", suitePath).CombinedOutput()
	require.NoError(s.t, err, "a mutant does not compile:\n%s", output)
	return binary
}
