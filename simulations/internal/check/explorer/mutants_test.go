package explorer_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/stacktrace"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

// mutant is a stage with an error: some edits of its source. The explorer must find the violation. Without
// edits, it is the stage.
type mutant struct {
	name   string
	stage  int
	breaks oracle.Invariant // "": it holds
	bounds explorer.Bounds  // the smallest in which it breaks
	edits  []edit
}

// edit replaces a text that the file contains once.
type edit struct{ file, old, new string }

// finding is a line that the temporary module prints.
type finding struct {
	Name         string
	Report       verdict.Report
	All, Reduced []string // violations without and with reductions
}

// A module with this name may import the lab's internal packages, and the simulator treats the packages below it as locks.
const mutantsModule = stacktrace.JudgedModule

// All mutants are packages of one temporary module, so that the compiler and the linker, which are slower
// than the explorer, run once.
func TestExplorerCatchesMutants(t *testing.T) {
	testlevel.Long(t)
	root, err := filepath.Abs("../../../..")
	require.NoError(t, err)
	module := t.TempDir()
	writeModule(t, module, root)

	imports, calls := "", ""
	for _, m := range mutants {
		m.write(t, root, module)
		imports += fmt.Sprintf("import %s %q\n", m.folder(), mutantsModule+"/"+m.folder())
		calls += fmt.Sprintf("\texplore(t, %q, %s.New, %#v)\n", m.name, m.folder(), m.bounds)
	}
	write(t, module, "mutants_test.go", fmt.Sprintf(suite, imports, calls))
	found := explore(t, module)

	fmt.Fprintf(t.Output(), "%-44s %-5s  %-12s  %s\n", "mutant", "stage", "breaks", "schedule")
	for _, m := range mutants {
		t.Run(m.folder(), func(t *testing.T) {
			report := found[m.name].Report
			require.Equal(t, found[m.name].All, found[m.name].Reduced, "the reductions hide a violation")
			fmt.Fprintf(t.Output(), "%-44s %-5d  %-12s  %s\n", m.name, m.stage,
				cmp.Or(report.Violation.Invariant, "–"), report.Schedule)
			want := verdict.Broken
			if m.breaks == "" {
				want = verdict.Holds
			}
			report.Require(t, want, m.breaks)
		})
	}
}

// suite is the test of the temporary module, without its imports and calls.
const suite = `package mutants

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/locks"
)

%s
func Test(t *testing.T) {
%s}

func explore[L locks.Locker](t *testing.T, name string, lock func(redis.UniversalClient, string) L, bounds explorer.Bounds) {
	subject := locks.Subject{
		Name: name,
		New:  func(client redis.UniversalClient, name string) locks.Locker { return lock(client, name) },
	}
	found := map[string]any{"Name": name, "Report": explorer.Explore(t, subject, bounds)}
	if reduced, complete := explorer.AllViolations(t, subject, explorer.Bounds{}, true, 60); complete {
		all, _ := explorer.AllViolations(t, subject, explorer.Bounds{}, false, 60)
		found["Reduced"], found["All"] = slices.Sorted(maps.Keys(reduced)), slices.Sorted(maps.Keys(all))
	}
	line, err := json.Marshal(found)
	if err != nil {
		t.Fatal(err)
	}
	fmt.Println(string(line))
}
`

// explore runs the test of the temporary module. The compiler does not optimize the mutants, because that
// would take most of the time.
func explore(t *testing.T, module string) map[string]finding {
	goTest := exec.CommandContext(t.Context(), "go", "test", "-count=1", "-vet=off", "-mod=mod", "-overlay=overlay.json",
		"-gcflags="+mutantsModule+"/...=-N -l -dwarf=false")
	goTest.Dir = module
	goTest.Env = append(os.Environ(), "GOWORK=off")
	output, err := goTest.CombinedOutput()
	require.NoError(t, err, "the mutants did not run; where one does not compile, this says why:\n%s", output)

	found := map[string]finding{}
	for line := range strings.Lines(string(output)) {
		if strings.HasPrefix(line, "{") {
			var f finding
			require.NoError(t, json.Unmarshal([]byte(line), &f), line)
			found[f.Name] = f
		}
	}
	return found
}

// writeModule writes a module that requires the lab, and all modules of the lab in the same versions. Its overlay
// compiles export_test.go into the explorer, which Go otherwise does only for the explorer's own tests.
func writeModule(t *testing.T, module, root string) {
	goMod := read(t, root, "go.mod")
	require.Contains(t, goMod, "module redislocklab\n")
	write(t, module, "go.mod", strings.Replace(goMod, "module redislocklab\n", "module "+mutantsModule+"\n", 1)+
		"\nrequire redislocklab v0.0.0\n\nreplace redislocklab => "+strconv.Quote(root)+"\n")
	write(t, module, "go.sum", read(t, root, "go.sum"))
	here, err := os.Getwd()
	require.NoError(t, err)
	write(t, module, "overlay.json", fmt.Sprintf(`{"Replace": {%q: %q}}`,
		filepath.Join(here, "export.go"), filepath.Join(here, "export_test.go")))
}

// folder returns the mutant's name as a package name.
func (m mutant) folder() string { return nonLetters.ReplaceAllString(m.name, "_") }

var nonLetters = regexp.MustCompile(`\W+`)

// write copies the stage, with the edits, to the temporary module.
func (m mutant) write(t *testing.T, root, module string) {
	stage := simulations.Stages()[m.stage-1].Name
	folder := filepath.Join(module, m.folder())
	require.NoError(t, os.CopyFS(folder, os.DirFS(filepath.Join(root, stage))))
	for _, e := range m.edits {
		text := read(t, folder, e.file)
		require.Equal(t, 1, strings.Count(text, e.old), "%s: %s/%s does not have once:\n%s", m.name, stage, e.file, e.old)
		write(t, folder, e.file, strings.Replace(text, e.old, e.new, 1))
	}
}

func read(t *testing.T, folder, name string) string {
	text, err := os.ReadFile(filepath.Join(folder, name))
	require.NoError(t, err)
	return string(text)
}

func write(t *testing.T, folder, name, text string) {
	require.NoError(t, os.WriteFile(filepath.Join(folder, name), []byte(text), 0o644))
}
