package workshop

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

// The exercise does not ask for this, because earlier hints waited with time.After. But readers copy the answer.
func TestAnswerToExercise5SurvivesOneSlowFailure(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
	out, err := testSlowFailure(t, answer{exercise: 5, solved: true})
	require.NoError(t, err, out)
	require.Contains(t, out, "--- PASS: TestOneSlowFailure")

	out, err = testSlowFailure(t, answer{exercise: 5, solved: true, edits: []edit{{"<-ticker.C", "<-time.After(ttl / 3)"}}})
	require.Error(t, err)
	require.Contains(t, out, "lock: lost", "the test must notice a watchdog that counts from the last reply")
}

// testSlowFailure runs testdata/slow_failure_test.go.txt with the answer, in a package that exists only in an overlay.
func testSlowFailure(t *testing.T, a answer) (output string, err error) {
	const folder = "stage5_renewal/slow_failure"
	files, temp, replace := a.files(t), t.TempDir(), map[string]string{}
	files["lock_test.go"], err = os.ReadFile("testdata/slow_failure_test.go.txt")
	require.NoError(t, err)
	for name, text := range files {
		replace[folder+"/"+name] = filepath.Join(temp, name)
		require.NoError(t, os.WriteFile(filepath.Join(temp, name), text, 0o644))
	}
	overlay, err := json.Marshal(map[string]any{"Replace": replace})
	require.NoError(t, err)
	path, binary := filepath.Join(temp, "overlay.json"), filepath.Join(temp, "test.exe")
	require.NoError(t, os.WriteFile(path, overlay, 0o644))
	out, err := exec.CommandContext(t.Context(), "go", "-C", root, "test", "-c", "-vet=off", "-overlay", path, "-o", binary, "./"+folder).CombinedOutput()
	require.NoError(t, err, string(out))
	out, err = exec.CommandContext(t.Context(), binary, "-test.v").CombinedOutput()
	return string(out), err
}
