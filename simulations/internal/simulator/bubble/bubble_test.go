package bubble_test

import (
	"os"
	"os/exec"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/bubble"
	"redislocklab/simulations/internal/simulator/embedded"
)

// What the lock did not cause ends as it does with synctest.Test: the same message, the same exit status.
func TestOtherEndingsMatchSynctest(t *testing.T) {
	endings := map[string]struct {
		output string
		run    func(t *testing.T)
	}{
		"fails":    {"--- FAIL: TestOtherEndingsMatchSynctest", func(t *testing.T) { t.Error("it fails") }},
		"fails-at": {"--- FAIL: TestOtherEndingsMatchSynctest", func(t *testing.T) { t.Fatal("it fails") }},
		"fails, and leaves a goroutine": {"it fails", func(t *testing.T) {
			go func() { <-make(chan int) }()
			t.Fatal("it fails")
		}},
		"the lab panics": {"panic: runtime error: invalid memory address or nil pointer dereference", func(*testing.T) {
			(*embedded.Server)(nil).Detach()
		}},
		"the lab leaves a goroutine": {"panic: deadlock: main bubble goroutine has exited but blocked goroutines remain", func(*testing.T) {
			_, _ = embedded.New().Dial()
		}},
		"a goroutine of the lock's own panics": {"panic: no token", func(*testing.T) {
			go func() { panic("no token") }()
			synctest.Wait()
		}},
	}
	if name := os.Getenv("BUBBLE_ENDING"); name != "" { // in the child process
		_ = bubble.Run(t, endings[name].run)
		t.Log("it continues")
		return
	}
	for name, ending := range endings {
		t.Run(name, func(t *testing.T) {
			child := exec.Command(os.Args[0], "-test.run=^TestOtherEndingsMatchSynctest$")
			child.Env = append(os.Environ(), "BUBBLE_ENDING="+name)
			output, err := child.CombinedOutput()
			require.Error(t, err)
			require.Contains(t, string(output), ending.output)
			require.NotContains(t, string(output), "it continues")
		})
	}
}

// BenchmarkRun compares the time that Run and synctest.Test take for each bubble.
func BenchmarkRun(b *testing.B) {
	for name, run := range map[string]func(*testing.T, func(*testing.T)){
		"synctest.Test": synctest.Test,
		"bubble.Run":    func(t *testing.T, f func(*testing.T)) { _ = bubble.Run(t, f) },
	} {
		b.Run(name, func(b *testing.B) {
			var t testing.T
			for b.Loop() {
				run(&t, func(*testing.T) {})
			}
		})
	}
}
