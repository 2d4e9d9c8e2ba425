package lab

import (
	"os"
	"strings"
	"testing"

	"redislocklab/simulations/userlock"
)

// Without the flags of go test, the test binary is the lab's program, like that of package locklab:
// go test -c -o lab.exe ./simulations/lab
func TestMain(m *testing.M) {
	userlock.Main()
	if len(os.Args) < 2 || !strings.HasPrefix(os.Args[1], "-test.") {
		Main(os.Args[1:])
	}
	_ = os.Unsetenv("REDIS_URL") // tests use only servers that they start
	status := m.Run()
	builtStages.Remove()
	if copied, err := copied(); err == nil {
		_ = os.RemoveAll(copied)
	}
	os.Exit(status)
}
