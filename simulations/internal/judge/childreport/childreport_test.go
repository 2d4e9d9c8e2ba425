package childreport

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

var refusal = Ending{Kind: Refused, Reason: "no answer"}

func TestMain(m *testing.M) {
	if file != "" {
		End(refusal)
	}
	m.Run()
}

// endChild starts a child that ends at once, and returns what it has printed.
func endChild(t *testing.T, report string) string {
	child := exec.Command(os.Args[0])
	child.Env = append(os.Environ(), Environment(report)...)
	output, err := child.CombinedOutput()
	require.ErrorAs(t, err, new(*exec.ExitError))
	return string(output)
}

func TestParentReadsTheEnding(t *testing.T) {
	path := filepath.Join(t.TempDir(), "report")
	require.Empty(t, endChild(t, path))
	report, err := Read(path)
	require.NoError(t, err)
	require.Equal(t, refusal, report.Ending)
}

// The parent treats this like an error of the Go runtime outside the lock, and does not judge the lock.
func TestChildThatCannotReportDoesNotEndSilently(t *testing.T) {
	require.Regexp(t, `(?m)^fatal error: `, endChild(t, filepath.Join(t.TempDir(), "missing", "report")))
}
